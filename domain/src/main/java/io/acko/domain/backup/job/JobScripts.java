package io.acko.domain.backup.job;

import io.acko.domain.spec.BackupId;

/**
 * The shell scripts of the Jobs' containers (ADR 0082). They need only POSIX sh and BusyBox, except
 * for those that query the nodes, which run in the server image.
 *
 * <p>They get their input from the variables that {@link JobManifest} sets, and pass files to each
 * other in the directory {@code $SCRATCH}. The termination message of a failed script is a failure
 * reason, a space and a message; that of a pod's last script is the result as JSON.
 */
final class JobScripts {

  /**
   * {@code run ACTION COMMAND...} leaves the command's output in the file {@code out} and its log
   * in {@code log}. Both tools exit with the same code for most errors, so the text decides the
   * reason. Unknown errors are transient.
   */
  private static final String COMMON =
      """
      set -eu
      export LC_ALL=C HOME="$SCRATCH" TMPDIR="$SCRATCH"
      cd "$SCRATCH"
      fail() { printf '%s %s\\n' "$1" "$2" | tee "$REPORT" >&2; exit 1; }
      succeed() { printf '{"result":"%s"%s}\\n' "$1" "${2:+,$2}" | tee "$REPORT"; }
      warn() { printf '%.400s\\n' "$1" | tr -d '\\\\"' >>warnings; }
      strings() { sed 's/.*/"&"/; $!s/$/,/' | tr -d '\\n'; }
      warnings() { : >>warnings; printf '"warnings":[%s]' "$(head -n 6 warnings | strings)"; }
      redact() {
        awk 'function hide(secret, at) {
          while (length(secret) > 2 && (at = index($0, secret)))
            $0 = substr($0, 1, at - 1) "**" substr($0, at + length(secret))
        }
        { hide(ENVIRON["AWS_SECRET_ACCESS_KEY"]); hide(ENVIRON["AWS_ACCESS_KEY_ID"]); hide(ENVIRON["AZURE_STORAGE_KEY"]); print }'
      }
      run() {
        action=$1; shift
        rm -f succeeded
        { "$@" </dev/null 2>&1 >out && : >succeeded; } | tee log >&2
        [ ! -e succeeded ] || return 0
        error=$({ grep -m 1 '^RESPONSE [0-9]' log || tail -n 1 log; } | redact | sed -E 's/^.*[ "]error"?[:=]"(.*)"}?$/\\1/
          s/^.*(NOTICE|ERROR|CRITICAL) ?: //; s/^.*last error was: //
          s/(RequestID|HostID): [^,]*, //g; s/\\\\n/ /g; s/\\\\//g')
        case "$KIND $1 $error" in
          *'invalid header field value'*)
            fail StoreAccessDenied "AWS_ACCESS_KEY_ID contains a line break. Create the Secret without it" ;;
          *'no EC2 IMDS role found'*)
            fail StoreCredentialsMissing "The Job got no credentials for $URL" ;;
          *'certificate signed by unknown authority'*)
            fail StoreAccessDenied "The certificate of $URL is from an unknown CA. Set caSecretName" ;;
          *'failed to parse sindex'*)
            fail InvalidSpec "Cannot $action, because this absctl cannot read a set index. Set spec.job.absctlImage to version 1.1.1 or newer" ;;
          *ExpiredToken* | *RequestTimeTooSkewed*) reason=StoreUnavailable ;;
          *'StatusCode: 40'[13]* | *'RESPONSE 40'[13]* | pvc*'permission denied'* | pvc*'read-only file system'*)
            reason=StoreAccessDenied ;;
          [!p]*\\ rclone*'directory not found'*) fail BucketNotFound "The bucket of $URL does not exist" ;;
          *NoSuchBucket* | *'StatusCode: 301'* | *AuthorizationHeaderMalformed*) reason=BucketNotFound ;;
          "$KIND rclone "* | *'operation error S3'* | *'no space left'*) reason=StoreUnavailable ;;
          *) reason=JobFailed ;;
        esac
        fail $reason "Cannot $action: $(printf %.500s "${error:-$1 was killed}")"
      }
      """;

  /**
   * {@code list GLOB} writes the manifests and owner files of the matching backups to {@code
   * listing}. rclone reports every local directory that it cannot access as not found, so {@code
   * ls} decides whether the directory is absent. Without a final slash, rclone first tests whether
   * the path is a file, and the response to that request has no error code.
   *
   * <p>{@code checksums} reads the data files of backup {@code $id} into the file {@code actual}.
   * {@code remove ID} deletes the owner file last, so that an interrupted deletion can be repeated.
   */
  private static final String STORE =
      COMMON
          + """
          export RCLONE_AZUREBLOB_ACCOUNT="${AZURE_STORAGE_ACCOUNT:-}" RCLONE_AZUREBLOB_KEY="${AZURE_STORAGE_KEY:-}"
          list() {
            : >listing
            if [ "$KIND" = pvc ] && ls "$STORE" 2>&1 >/dev/null | grep -q 'No such file'; then return; fi
            run "list $URL" rclone lsf "$STORE/" --recursive --max-depth 2 --files-only \\
              --include "/$1/manifest.json" --include "/$1/owner.*" --include "/$1/state.*"
            sed -nE '\\,^ID_PATTERN/,p' out | sort -t / -k 1,1 >listing
          }
          having() { awk -F / -v file="$1" '$2 == file { print $1 }' listing; }
          checksums() {
            run "read $URL/$id" rclone hashsum sha256 --download "$STORE/$id/" --include '/*/*.asb'
            sed -E 's/^([0-9a-f]{64})  (.*)$/"\\2":"\\1"/' out | sort >actual
          }
          remove() {
            run "delete $URL/$1" rclone delete "$STORE/$1/" --exclude "/$OWNER_FILE"
            run "delete $URL/$1" rclone delete "$STORE/$1/" --rmdirs
            [ "$KIND" != pvc ] || rmdir "$STORE/$1" || true
          }
          is_sealed() { [ "$(sed '$d' "$1" | seal)" = "$(tail -n 1 "$1")" ]; }
          seal() { printf '"sha256":"%s"}\\n' "$(sha256sum | cut -c 1-64)"; }
          """
              .replace("ID_PATTERN", BackupId.PATTERN);

  /**
   * {@code read_history} writes one line for each complete backup to {@code history}, oldest first:
   * ID, cluster, state, line, records by namespace, cluster UID, time of the last loss, and the
   * backup with which the state began. The state is {@code Good}, {@code Damaged}, or the reason
   * why a person has to confirm the backup (ADR 0092). A backup whose state began before that of an
   * earlier good one does not continue it, and is {@code Diverged}.
   *
   * <p>It first confirms the backup {@code $CONFIRM} and the later ones that only continue it.
   * Earlier unconfirmed ones become {@code Superseded}: retention deletes them first.
   */
  private static final String HISTORY =
      STORE
          + """
          read_manifests() {
            list '[0-9]*'
            mkdir -p manifests
            soon=$(date -u -d "@$(($(date +%s) + 3600))" +%Y%m%d%H%M%S)
            [ ! -s listing ] ||
              run "read the manifests in $URL" rclone copy "$STORE/" manifests --max-depth 2 --include '/[0-9]*/manifest.json'
            having manifest.json | while read -r one; do
              [ "$(echo "${one%%Z*}" | tr -d T)" -lt "$soon" ] || { echo "$one - DatedInFuture - -"; continue; }
              is_sealed "manifests/$one/manifest.json" || { echo "$one - Damaged - -"; continue; }
              awk -F '"' -v id="$one" -v decided="$(sed -n "s,^$one/state[.],,p" listing | sort | head -n 1)" '
                $2 == "backup" { for (i = 4; i < NF; i++) if ($i == "name" && $(i + 1) == ":") counts = counts $(i + 2) $(i + 5) }
                $2 == "lineage" { for (i = 4; i < NF; i += 4) of[$i] = $(i + 2) }
                END { print id, of["cluster"], decided ? decided : of["state"], of["line"], counts, of["clusterUID"], of["noLossSince"], of["stateSince"], decided }
              ' "manifests/$one/manifest.json"
            done | awk '
              $3 == "Good" && $8 < since[$2] { $8 = $1; $3 = $9 ? $9 : "Diverged" }
              $3 == "Good" { since[$2] = $8 }
              { print }' >history
          }
          read_history() {
            read_manifests
            grep -qF "${CONFIRM:-none} $CLUSTER " history || return 0
            echo "$CONFIRM" >confirmed
            awk -v id="$CONFIRM" '$2 == ENVIRON["CLUSTER"] && $3 != "Good" && $3 != "Superseded" && $8 <= id {
              print $1 "/state." ($1 < id ? "Superseded" : "Good")
            }' history | sort -r >confirming
            while read -r one; do
              run "confirm $URL/$one" rclone copyto --no-check-dest confirmed "$STORE/$one"
            done <confirming
            read_manifests
          }
          in_state() { awk -v state="$1" '$2 == ENVIRON["CLUSTER"] && $3 == state { print $1 }' history; }
          unconfirmed() { awk '$2 == ENVIRON["CLUSTER"] { last = $3 == "Good" ? "" : $1 " " $3 } END { print last }' history; }
          """;

  /**
   * {@code ask COMMAND} sends an info command to {@code $node} and sets {@code answer}. Every
   * change of the membership changes the cluster key, which {@code check_key} compares.
   */
  private static final String INFO =
      COMMON
          + """
          request() (
            exec 3<>"/dev/tcp/${node%:*}/${node##*:}" || exit 1
            printf -v length '\\\\x%02x' $(((${#1} + 1) / 256)) $(((${#1} + 1) % 256))
            printf '\\2\\1\\0\\0\\0\\0%b%s\\n' "$length" "$1" >&3
            while IFS= read -r -t 10 line <&3; do
              [[ $line == *"$1"$'\\t'* ]] && echo "${line#*"$1"$'\\t'}" && exit
            done
            exit 1
          )
          ask() {
            for _ in 1 2 3; do
              answer=$(request "$1") && return
              sleep 1
            done
            fail ClusterChanged "Node $node does not respond, so records may be missing"
          }
          check_key() {
            ask "cluster-stable:size=${#nodes[@]};ignore-migrations=false"
            [ "$answer" = "$CLUSTER_KEY" ] ||
              fail ClusterChanged "The cluster has changed, so records may be missing: node $node reports $answer instead of cluster key $CLUSTER_KEY"
          }
          nodes=(${NODES//,/ })
          """;

  /** {@code count NAME} prints a number of absctl's final report. */
  private static final String ABSCTL =
      COMMON
          + """
          [ "$KIND" != azure ] ||
            FORMAT_FLAGS="$FORMAT_FLAGS --azure-account-name $AZURE_STORAGE_ACCOUNT --azure-account-key $AZURE_STORAGE_KEY"
          count() {
            sed -nE 's/.*"msg":"[A-Za-z]+ report".*"'"$1"'":([0-9]+).*/\\1/p' log | grep . ||
              fail JobFailed "absctl did not report $1; check spec.job.absctlImage"
          }
          contents() { echo "$(count records-read) records, $(count s-index-read) indexes and $(count udf-read) UDFs"; }
          """;

  /**
   * Finds wrong credentials before the scan starts. The listing comes first, because some stores
   * create a missing bucket on the first write. The owner file lets the next attempt delete the
   * files of this one. A directory before the last complete backup has only lost its manifest, and
   * stays. Credentials that may not delete still back up.
   */
  static final String PREPARE =
      STORE
          + """
          id=$ID_PREFIX-${POD_UID%%-*}
          echo "$id" >id
          list '[0-9]*'
          for failed in $(having "$OWNER_FILE" | sort -r); do
            if grep -qxF "$failed/manifest.json" listing; then break; fi
            (remove "$failed") ||
              warn "The files of the failed attempt $failed cannot be deleted"
          done
          : >"$REPORT"
          run "write to $URL" rclone copyto --no-check-dest id "$STORE/$id/$OWNER_FILE"
          """;

  /**
   * absctl writes no file for a namespace without records, indexes and UDFs, and cannot read such a
   * backup. It can also exit with 0 after it skipped an unreadable file, so the counts decide.
   *
   * <p>Version 1.1.1 skips set indexes, so the manifest also has the index definitions. It writes a
   * bin of a type that it does not know as nil, which no server stores. Only an uncompressed sample
   * can be searched for that.
   */
  static final String BACK_UP =
      ABSCTL
          + """
          id=$(cat id)
          : >counts
          for namespace in $NAMESPACES; do
            directory=$DIRECTORY$id/$namespace
            run "back up namespace $namespace" absctl backup -n "$namespace" -d "$directory" \\
              --compact -h "$NODES" $FORMAT_FLAGS $RATE_FLAGS
            records=$(count records-read) indexes=$(count s-index-read) udfs=$(count udf-read)
            files=$(count files-written)
            bytes=$(count bytes-written)
            written=$(contents)
            if [ $((records + indexes + udfs + files)) -gt 0 ]; then
              run "validate namespace $namespace" absctl restore --validate -n "$namespace" \\
                -d "$directory" $FORMAT_FLAGS
              [ "$(contents)" = "$written" ] ||
                fail JobFailed "The files of namespace $namespace contain $(contents) instead of $written"
            fi
            echo "$namespace $records $indexes $udfs $files $bytes" >>counts
            dropped=$(absctl backup -n "$namespace" -h "$NODES" -o - --max-records 10000 --no-indexes --no-udfs 2>/dev/null |
              head -c 64000000 | awk '/^- N / { bins++ } END { if (NR) print bins + 0 }')
            [ -n "$dropped" ] || [ "$records" = 0 ] || warn "Namespace $namespace could not be checked for serialized objects"
            [ "${dropped:-0}" = 0 ] ||
              warn "The backup lacks at least $dropped bins of namespace $namespace, because absctl cannot read objects that a client serialized"
          done
          """;

  /** If all nodes still report the key from before the scan, no partition was missing during it. */
  static final String CHECK_CLUSTER =
      INFO
          + """
          statistic() {
            [[ ";$answer" =~ \\;$1=([0-9]+) ]] || fail JobFailed "Node $node does not report $1"
            number=${BASH_REMATCH[1]}
          }
          : >usage
          for node in "${nodes[@]}"; do
            check_key
            for namespace in $NAMESPACES; do
              ask "namespace/$namespace"
              statistic data_used_bytes
              used=$number
              statistic effective_replication_factor
              echo "$namespace $((used / (number > 0 ? number : 1)))" >>usage
            done
          done
          ask build
          echo "${answer//[^0-9A-Za-z.-]/}" >version
          ask sindex-list:b64=true
          [[ $answer != ERROR* ]] || fail JobFailed "Node $node does not list its indexes: $answer"
          echo "$answer" >indexes
          """;

  /**
   * Compares the new backup with the previous one of its cluster, and sets {@code state} and {@code
   * lineage}. A cluster that has since restored the last good backup continues that one. The state
   * is stored, so that it does not change when other backups are deleted.
   */
  private static final String LINEAGE =
      HISTORY
          + """
          id=$(cat id)
          read_history
          lineage=$(awk -v id="$id" -v uid="$CLUSTER_UID" -v loss="$NO_LOSS_SINCE" '
            function interrupt(why) { state = why; since = id }
            FILENAME == "counts" { records[$1] = $2; next }
            $2 == ENVIRON["CLUSTER"] { last = $0; if ($3 == "Good") good = $0 }
            END {
              restored = index(good, ENVIRON["RESTORED_ID"] " ") == 1 && last < ENVIRON["RESTORED_AT"]
              $0 = restored ? good : last
              state = $3; line = $4; since = $8
              for (i = split($5, had, /[:,]/) - 2; i > 0; i -= 2)
                if (3 * records[had[i]] < 2 * had[i + 1] && !index(" " ENVIRON["CACHES"] " ", " " had[i] " "))
                  interrupt("RecordsDropped")
              if (!restored && $7 != loss) interrupt("LossReported")
              if (!restored && $6 != uid) { interrupt(last ? "NewCluster" : "Good"); line = uid }
              printf "\\"state\\":\\"%s\\",\\"stateSince\\":\\"%s\\",\\"line\\":\\"%s\\",\\"previous\\":\\"%s\\",", state, since, line, $1
              printf "\\"cluster\\":\\"%s\\",\\"clusterUID\\":\\"%s\\",\\"noLossSince\\":\\"%s\\"", ENVIRON["CLUSTER"], uid, loss
            }
          ' counts history)
          state=$(echo "$lineage" | cut -d '"' -f 4)
          """;

  /**
   * Writes the manifest: JSON with a fixed layout of lines, so that sed can read it. Its last line
   * is the checksum of the others. Neither tool flushes local files, so without {@code sync} a
   * crash of the Kubernetes node could keep the manifest and lose the data.
   */
  static final String WRITE_MANIFEST =
      LINEAGE
          + """
          checksums
          expected=$(awk '{ files += $5 } END { print files + 0 }' counts)
          found=$(awk 'END { print NR }' actual)
          [ "$found" = "$expected" ] || fail JobFailed "$URL/$id has $found of the $expected files that were written"
          backup=$(awk -v id="$id" -v version="$(cat version)" '
            FILENAME == "usage" { used[$1] += $2; next }
            {
              size += $6
              all = all (all ? "," : "") sprintf("{\\"name\\":\\"%s\\",\\"records\\":%s,\\"indexes\\":%s,\\"udfs\\":%s,\\"files\\":%s,\\"dataBytes\\":%.0f}", $1, $2, $3, $4, $5, used[$1])
            }
            END { printf "\\"backup\\":{\\"id\\":\\"%s\\",\\"serverVersion\\":\\"%s\\",\\"sizeBytes\\":%.0f,\\"namespaces\\":[%s]", id, version, size, all }
          ' usage counts)
          backup="$backup,$(warnings)}"
          printf '{"formatVersion":1,"compression":"zstd",\\n%s,\\n"lineage":{%s},\\n"indexes":"%s",\\n"source":%s,\\n"files":{\\n' \\
            "$backup" "$lineage" "$(base64 <indexes | tr -d '\\n')" "$SOURCE" >body
          sed '$!s/$/,/' actual >>body
          echo '},' >>body
          { cat body; seal <body; } >manifest
          if [ "$KIND" = pvc ]; then
            run "write the manifest" rclone copyto manifest "$STORE/$id/manifest.partial"
            run "flush $URL/$id" find "$STORE/$id" -exec sync {} +
            run "write the manifest" mv "$STORE/$id/manifest.partial" "$STORE/$id/manifest.json"
            run "flush $URL/$id" sync "$STORE/$id" "$STORE"
          else
            run "write the manifest" rclone copyto --no-check-dest manifest "$STORE/$id/manifest.json"
          fi
          succeed BackedUp "$backup,\\"unconfirmed\\":\\"$([ "$state" = Good ] || echo "$id $state")\\""
          """;

  /**
   * {@code read_plain} writes a line to {@code plain} for each directory of asbackup or absctl: the
   * source itself, or one directly in it. The header of a compressed file cannot be read, so the
   * directory then names the namespace.
   */
  private static final String PLAIN =
      """
      read_plain() {
        : >plain
        [ "$KIND" != pvc ] || [ -e "$STORE" ] || return 0
        run "list $URL" rclone lsf "$STORE/" --recursive --max-depth 2 --files-only --filter '- /lost+found/**'
        ! grep -qE '^(owner[.]|manifest[.]json)' out ||
          fail BackupNotFound "$URL is a single backup of the operator. Move its name from prefix to backupId"
        sed -n '/[.]asb$/p' out >files
        while read -r file; do
          run "read $URL/$file" rclone cat --head 200 "$STORE/$file"
          namespace=$(sed -n '1{/^Version /!q;}; 2s/^# namespace //p' out) compression=NONE
          [ -n "$namespace" ] || { namespace=$(basename "$(dirname "$URL/$file")") compression=ZSTD; }
          echo "$namespace 0 0 0 1 $compression ${file%"${file##*/}"}" >>plain
        done <files
        sort -u -o plain plain
        awk 'namespaces[$1]++ || directories[$7]++ { exit 1 }' plain ||
          fail BackupNotFound "$URL mixes several backups. Give each namespace one directory with one backup"
      }
      selected() { awk 'index(" " ENVIRON["NAMESPACES"] " ", " " $1 " ")'; }
      """;

  /**
   * Reads the manifest of {@code $BACKUP_ID}, or else that of the last good backup of the cluster.
   * A damaged manifest is an error: falling back to an older backup would lose data without notice.
   *
   * <p>An endpoint that is not S3 and answers every request with 200 looks like an empty bucket,
   * but it also claims to have a file that cannot exist.
   */
  private static final String READ_MANIFEST =
      HISTORY
          + PLAIN
          + """
          if [ "${BACKUP_ID:-}" = plain ]; then
            read_plain
            selected <plain >counts
            [ "$(wc -l <counts)" = "$(echo "$NAMESPACES" | wc -w)" ] || fail BackupNotFound "$URL no longer has all of $NAMESPACES"
            : >indexes
            exit
          elif [ -n "${BACKUP_ID:-}" ]; then
            list "$BACKUP_ID"
            id=$(having manifest.json)
            : >history
          else
            read_history
            id=$({ in_state Good; awk '$3 == "Damaged" { print $1 }' history; } | sort | tail -n 1)
            [ -n "$id" ] || [ ! -s history ] ||
              fail BackupNotFound "$URL has no good backup of cluster $CLUSTER. To restore another, set backupId; the newest is $(awk 'END { print $1, "of cluster", $2 }' history)"
          fi
          if [ -z "$id" ]; then
            if rclone lsjson --stat --files-only "$STORE/absent-$POD_UID" 2>/dev/null | grep -q '"Path"'; then
              fail StoreUnavailable "The endpoint of $URL does not answer like an S3 store"
            fi
            [ -z "${BACKUP_ID:-}" ] || fail BackupNotFound "$URL/$BACKUP_ID has no manifest.json, so it is not a complete backup"
            read_plain
            [ -s plain ] || { succeed NoBackup; exit; }
            warn "The files have no manifest. Not verified: that the backup is complete, that its files are unchanged, and that the namespaces have room. Compare the number of restored records with the old cluster"
            succeed Found "$(printf '"backup":{"id":"plain","sizeBytes":0,"namespaces":[%s],%s}' \\
              "$(sed -E 's/^([^ ]*).*/{"name":"\\1","records":0,"dataBytes":0}/; $!s/$/,/' plain | tr -d '\\n')" "$(warnings)")"
            exit
          fi
          run "read the manifest of $URL/$id" rclone copyto "$STORE/$id/manifest.json" manifest
          is_sealed manifest ||
            fail BackupDamaged "$URL/$id/manifest.json does not match its own checksum. Nothing was restored"
          grep -q '^{"formatVersion":1,' manifest ||
            fail BackupDamaged "$URL/$id/manifest.json has a format that only a newer operator can read"
          backup=$(sed -nE 's/^("backup":\\{"id":")[^"]*(.*),$/\\1'"$id"'\\2/p' manifest)
          """;

  static final String FIND =
      READ_MANIFEST
          + """
          succeed Found "$backup,\\"unconfirmed\\":\\"$(unconfirmed)\\""
          """;

  /** absctl restores every file in the directory, so an additional file is damage too. */
  static final String VERIFY =
      READ_MANIFEST
          + """
          checksums
          sed -nE 's/^("[^"]+\\.asb":"[0-9a-f]{64}"),?$/\\1/p' manifest >expected
          damage=$(awk -F '"' '
            FILENAME == "expected" { expected[$2] = $4; next }
            !($2 in expected) { print $2 " is not in the manifest"; next }
            expected[$2] != $4 { print $2 " does not match its checksum" }
            { delete expected[$2] }
            END { for (file in expected) print file " is missing" }
          ' expected actual | sort | head -n 1)
          [ -z "$damage" ] || fail BackupDamaged "$URL/$id/$damage. Nothing was restored"
          sed -nE 's/^"indexes":"(.*)",$/\\1/p' manifest | base64 -d >indexes
          echo "$backup" | tr '{' '\\n' |
            sed -nE 's/^"name":"([^"]+)","records":([0-9]+),"indexes":([0-9]+),"udfs":([0-9]+),"files":([0-9]+).*/\\1 \\2 \\3 \\4 \\5/p' |
            selected >counts
          """;

  /**
   * Creates the indexes that the cluster lacks. The cluster key shows that it is still the cluster
   * that the operator has checked, even if the pod starts much later.
   */
  static final String PREPARE_CLUSTER =
      INFO
          + """
          for node in "${nodes[@]}"; do check_key; done
          ask udf-list
          echo -n "$answer" >udfs
          while IFS=: read -r -d ';' -a fields; do
            [[ ${#fields[@]} -gt 2 && " $NAMESPACES " == *" ${fields[0]#ns=} "* ]] || continue
            [[ -z $SETS || ,$SETS, == *",${fields[2]#set=},"* ]] || continue
            command=sindex-create:namespace=${fields[0]#ns=}
            for field in "${fields[@]:1}"; do
              [[ ${field,,} == *=null || $field == state=* ]] || command+=";$field"
            done
            ask "$command"
            [ "${answer,,}" = ok ] || warn "Index ${fields[1]#*=} was not restored: $answer"
          done < <(echo "$(<indexes);")
          """;

  /** With batch writes, absctl counts a record that the server rejects as ignored and exits 0. */
  static final String RESTORE =
      ABSCTL
          + """
          restored=
          while read -r namespace records _ udfs files compression directory; do
            written=0 expired=0 existed=0 skipped=0
            set -- --no-generation --retry-max-attempts 10 ${SETS:+--set-list "$SETS"}
            if [ "$BACKUP_ID" = plain ]; then
              directory=$DIRECTORY$directory FORMAT_FLAGS="$FORMAT_FLAGS --compress $compression"
              : "${directory:=/}"
              run "validate namespace $namespace" absctl restore --validate -n "$namespace" -d "$directory" $FORMAT_FLAGS
              records=$(count records-read) udfs=$(count udf-read)
            else
              directory=$DIRECTORY$BACKUP_ID/$namespace
              set -- "$@" --no-indexes
            fi
            if [ "$EXISTING_RECORDS" = Overwrite ]; then set -- "$@" --replace; else set -- "$@" --unique; fi
            if [ "$udfs" -gt 0 ] && [ -s udfs ] && { [ "$EXISTING_RECORDS" = Keep ] || [ -n "$SETS" ]; }; then
              set -- "$@" --no-udfs
              [ -n "$restored" ] || warn "The cluster keeps its own UDFs; those of the backup were not restored"
            fi
            if [ "$files" -gt 0 ]; then
              run "restore namespace $namespace" absctl restore -n "$namespace" \\
                -d "$directory" -h "$NODES" $FORMAT_FLAGS $RATE_FLAGS "$@"
              written=$(count inserted-records) expired=$(count expired-records) existed=$(count existed-records)
              [ -z "$SETS" ] || skipped=$(count skipped-records)
              rejected=$(count ignored-records)
              [ "$rejected" = 0 ] ||
                fail RejectedByAerospike "Namespace $namespace rejected $rejected of $records records. They exceed max-record-size, or they have a TTL and nsup-period is 0"
              [ -s udfs ] || [ "$(count udf-read)" = "$udfs" ] ||
                fail JobFailed "absctl read $(count udf-read) of the $udfs UDFs"
            fi
            [ $((written + expired + existed + skipped)) -ge "$records" ] ||
              fail JobFailed "Only $((written + expired + existed)) of the $records records of namespace $namespace were restored"
            restored=$restored${restored:+,}$(printf '{"name":"%s","written":%s,"expired":%s,"existed":%s}' \\
              "$namespace" "$written" "$expired" "$existed")
          done <counts
          succeed Restored "\\"namespaces\\":[$restored],$(warnings)"
          """;

  /** Writes the backups that a schedule may delete, in that order, to {@code complete}. */
  private static final String READ_SCHEDULE =
      HISTORY
          + """
          read_history
          for state in Superseded Good; do
            { having "$OWNER_FILE"; in_state $state; } | sort | uniq -d
          done >complete
          """;

  /** Thirty ids of the greatest length fit into a termination message. */
  static final String LIST =
      READ_SCHEDULE
          + """
          succeed Listed "$(printf '"completeCount":%s,"complete":[%s],"unconfirmed":"%s"' \\
            "$(awk 'END { print NR }' complete)" "$(head -n 30 complete | strings)" "$(unconfirmed)")"
          """;

  /** Reports as many backups before {@code $BEFORE} as fit into a termination message. */
  static final String DESCRIBE =
      HISTORY
          + """
          read_history
          awk '$1 < ENVIRON["BEFORE"] { print $1, $2, $3, substr($4, 1, 8), $5 }' history | sed 's/,$//' | sort -r >rows
          succeed Described "$(printf '"count":%s,"rows":[%s]' \\
            "$(awk 'END { print NR }' rows)" "$(awk '(size += length($0) + 3) < 3900' rows | strings)")"
          """;

  /**
   * Deletes each manifest first, so that a complete backup always has its files. The store may have
   * changed since the operator decided, so the script checks again that a newer good backup exists.
   */
  static final String DELETE =
      READ_SCHEDULE
          + """
          for id in $BACKUP_IDS; do
            if grep -qxF "$id/manifest.json" listing; then
              sed '$d' complete | grep -qxF "$id" ||
                fail JobFailed "$URL/$id was kept, because it is the schedule's last good backup or belongs to another schedule"
              run "delete $URL/$id" rclone deletefile "$STORE/$id/manifest.json"
            fi
            if grep -qxF "$id/$OWNER_FILE" listing; then remove "$id"; fi
          done
          succeed Deleted
          """;

  private JobScripts() {}
}
