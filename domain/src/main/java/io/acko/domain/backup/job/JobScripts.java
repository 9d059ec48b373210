package io.acko.domain.backup.job;

import io.acko.domain.manifest.ServerProbes;
import io.acko.domain.spec.BackupId;

/**
 * The shell scripts of the Jobs' containers (ADR 0082). They need only POSIX sh and BusyBox, except
 * for {@link #CHECK_CLUSTER}, which runs in the server image.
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
      redact() {
        awk 'function hide(secret, at) {
          while (length(secret) > 2 && (at = index($0, secret)))
            $0 = substr($0, 1, at - 1) "**" substr($0, at + length(secret))
        }
        { hide(ENVIRON["AWS_SECRET_ACCESS_KEY"]); hide(ENVIRON["AWS_ACCESS_KEY_ID"]); print }'
      }
      run() {
        action=$1; shift
        rm -f succeeded
        { "$@" </dev/null 2>&1 >out && : >succeeded; } | tee log >&2
        [ ! -e succeeded ] || return 0
        error=$(tail -n 1 log | redact | sed -E 's/^.*[ "]error"?[:=]"(.*)"}?$/\\1/
          s/^.*(NOTICE|ERROR|CRITICAL) ?: //; s/^.*last error was: //
          s/(RequestID|HostID): [^,]*, //g; s/\\\\n/ /g; s/\\\\//g')
        case "$KIND $1 $error" in
          *'invalid header field value'*)
            fail StoreAccessDenied "AWS_ACCESS_KEY_ID contains a line break. Create the Secret without it" ;;
          *'no EC2 IMDS role found'*)
            fail StoreUnavailable "The Job got no credentials for $URL. Set credentialsSecretName, or spec.job.serviceAccountName for workload identity" ;;
          *'failed to parse sindex'*)
            fail InvalidSpec "Cannot $action, because absctl cannot read an index definition, such as that of a set index. Set spec.job.absctlImage to version 1.1.1 or newer" ;;
          *ExpiredToken* | *RequestTimeTooSkewed*) reason=StoreUnavailable ;;
          *'StatusCode: 40'[13]* | pvc*'permission denied'* | pvc*'read-only file system'*)
            reason=StoreAccessDenied ;;
          s3\\ rclone*'directory not found'*) fail BucketNotFound "The bucket of $URL does not exist" ;;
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
   */
  private static final String STORE =
      COMMON
          + """
          list() {
            : >listing
            if [ "$KIND" = pvc ] && ls "$STORE" 2>&1 >/dev/null | grep -q 'No such file'; then return; fi
            run "list $URL" rclone lsf "$STORE/" --recursive --max-depth 2 --files-only \\
              --include "/$1/manifest.json" --include "/$1/owner.*"
            sed -nE '\\,^ID_PATTERN/,p' out | sort -t / -k 1,1 >listing
          }
          having() { awk -F / -v file="$1" '$2 == file { print $1 }' listing; }
          checksums() {
            run "read $URL/$id" rclone hashsum sha256 --download "$STORE/$id/" --include '/*/*.asb'
            sed -E 's/^([0-9a-f]{64})  (.*)$/"\\2":"\\1"/' out | sort >actual
          }
          seal() { printf '"sha256":"%s"}\\n' "$(sha256sum | cut -c 1-64)"; }
          """
              .replace("ID_PATTERN", BackupId.PATTERN);

  /** {@code count NAME} prints a number of absctl's final report. */
  private static final String ABSCTL =
      COMMON
          + """
          count() {
            sed -nE 's/.*"msg":"[A-Za-z]+ report".*"'"$1"'":([0-9]+).*/\\1/p' log | grep . ||
              fail JobFailed "absctl did not report $1; check spec.job.absctlImage"
          }
          contents() { echo "$(count records-read) records, $(count s-index-read) indexes and $(count udf-read) UDFs"; }
          """;

  /**
   * Finds wrong credentials before the scan starts. The listing comes first, because some stores
   * create a missing bucket on the first write. The owner file lets retention find the directory
   * even if the attempt fails.
   */
  static final String PREPARE =
      STORE
          + """
          id=$ID_PREFIX-${POD_UID%%-*}
          echo "$id" >id
          list "$id"
          run "write to $URL" rclone copyto --no-check-dest id "$STORE/$id/$OWNER_FILE"
          """;

  /**
   * absctl writes no file for a namespace without records, indexes and UDFs, and cannot read such a
   * backup. It can also exit with 0 after it skipped an unreadable file, so the counts decide.
   */
  static final String BACK_UP =
      ABSCTL
          + """
          id=$(cat id)
          : >counts
          for namespace in $NAMESPACES; do
            directory=$DIRECTORY$id/$namespace
            run "back up namespace $namespace" absctl backup -n "$namespace" -d "$directory" \\
              -h "$NODES" $FORMAT_FLAGS $RATE_FLAGS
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
          done
          """;

  /**
   * Every change of the membership changes the cluster key. If all nodes still report the key from
   * before the scan, no partition was missing during it.
   */
  static final String CHECK_CLUSTER =
      COMMON
          + "request() (\nset +eu\n"
          // In bash, removing the longest prefix takes quadratic time: 80 ms for one namespace.
          + ServerProbes.remoteInfo().replace("${line##*", "${line#*\"$1\"")
          + """
          info "$3"
          echo "$value"
          )
          ask() {
            for _ in 1 2 3; do
              answer=$(request "${node##*:}" "${node%:*}" "$1") && return
              sleep 1
            done
            fail ClusterChanged "Node $node does not respond after the scan, so records may be missing"
          }
          statistic() {
            [[ ";$answer" =~ \\;$1=([0-9]+) ]] || fail JobFailed "Node $node does not report $1"
            number=${BASH_REMATCH[1]}
          }
          nodes=(${NODES//,/ })
          : >usage
          for node in "${nodes[@]}"; do
            ask "cluster-stable:size=${#nodes[@]};ignore-migrations=false"
            [ "$answer" = "$CLUSTER_KEY" ] ||
              fail ClusterChanged "The cluster changed during the scan, so records may be missing: node $node reports $answer instead of cluster key $CLUSTER_KEY"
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
          """;

  /**
   * Writes the manifest: JSON with a fixed layout of lines, so that sed can read it. Its last line
   * is the checksum of the others. Neither tool flushes local files, so without {@code sync} a
   * crash of the Kubernetes node could keep the manifest and lose the data.
   */
  static final String WRITE_MANIFEST =
      STORE
          + """
          id=$(cat id)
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
            END { printf "\\"backup\\":{\\"id\\":\\"%s\\",\\"serverVersion\\":\\"%s\\",\\"sizeBytes\\":%.0f,\\"namespaces\\":[%s]}", id, version, size, all }
          ' usage counts)
          printf '{"formatVersion":1,"compression":"zstd",\\n%s,\\n"source":%s,\\n"files":{\\n' "$backup" "$SOURCE" >body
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
          succeed BackedUp "$backup"
          """;

  /**
   * Reads the manifest of {@code $BACKUP_ID}, or else the newest. A damaged manifest is an error:
   * falling back to an older backup would lose data without notice.
   *
   * <p>An endpoint that is not S3 and answers every request with 200 looks like an empty bucket,
   * but it also claims to have a file that cannot exist.
   */
  private static final String READ_MANIFEST =
      STORE
          + """
          list "${BACKUP_ID:-[0-9]*}"
          id=$(having manifest.json | tail -n 1)
          if [ -z "$id" ]; then
            if rclone lsjson --stat --files-only "$STORE/absent-$POD_UID" 2>/dev/null | grep -q '"Path"'; then
              fail StoreUnavailable "The endpoint of $URL does not answer like an S3 store"
            fi
            [ -z "${BACKUP_ID:-}" ] || fail BackupNotFound "$URL/$BACKUP_ID has no manifest.json, so it is not a complete backup"
            succeed NoBackup
            exit
          fi
          run "read the manifest of $URL/$id" rclone copyto "$STORE/$id/manifest.json" manifest
          [ "$(sed '$d' manifest | seal)" = "$(tail -n 1 manifest)" ] ||
            fail BackupDamaged "$URL/$id/manifest.json does not match its own checksum. Nothing was restored"
          grep -q '^{"formatVersion":1,' manifest ||
            fail BackupDamaged "$URL/$id/manifest.json has a format that only a newer operator can read"
          backup=$(sed -nE 's/^("backup":\\{"id":")[^"]*(.*),$/\\1'"$id"'\\2/p' manifest)
          """;

  static final String FIND = READ_MANIFEST + "succeed Found \"$backup\"\n";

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
          echo "$backup" | tr '{' '\\n' |
            sed -nE 's/^"name":"([^"]+)","records":([0-9]+),"indexes":([0-9]+),"udfs":([0-9]+),"files":([0-9]+).*/\\1 \\2 \\3 \\4 \\5/p' >counts
          """;

  /** With batch writes, absctl counts a record that the server rejects as ignored and exits 0. */
  static final String RESTORE =
      ABSCTL
          + """
          restored=
          while read -r namespace records indexes udfs files; do
            written=0 expired=0 existed=0
            if [ "$files" -gt 0 ]; then
              run "restore namespace $namespace" absctl restore -n "$namespace" \\
                -d "$DIRECTORY$BACKUP_ID/$namespace" -h "$NODES" $FORMAT_FLAGS $RATE_FLAGS \\
                $WRITE_FLAGS --retry-max-attempts 10
              written=$(count inserted-records) expired=$(count expired-records) existed=$(count existed-records)
              rejected=$(count ignored-records)
              [ "$rejected" = 0 ] ||
                fail RejectedByAerospike "Namespace $namespace rejected $rejected of $records records. They exceed max-record-size, or they have a TTL and nsup-period is 0"
              expected="$records records, $indexes indexes and $udfs UDFs"
              [ "$(contents)" = "$expected" ] ||
                fail JobFailed "absctl read $(contents) of namespace $namespace instead of $expected"
            fi
            [ $((written + expired + existed)) = "$records" ] ||
              fail JobFailed "Only $((written + expired + existed)) of the $records records of namespace $namespace were restored"
            restored=$restored${restored:+,}$(printf '{"name":"%s","written":%s,"expired":%s,"existed":%s}' \\
              "$namespace" "$written" "$expired" "$existed")
          done <counts
          succeed Restored "\\"namespaces\\":[$restored]"
          """;

  /** Sorts the directories of a schedule into the files {@code complete} and {@code incomplete}. */
  private static final String READ_SCHEDULE =
      STORE
          + """
          list '[0-9]*'
          having "$OWNER_FILE" >owned
          having manifest.json >manifests
          awk 'FILENAME == "manifests" { has[$0]; next } $0 in has' manifests owned >complete
          newest=$(tail -n 1 complete)
          awk -v newest="$newest" 'FILENAME == "manifests" { has[$0]; next } !($0 in has) && $0 < newest' \\
            manifests owned >incomplete
          """;

  /** Forty ids of the greatest length fit into a termination message. */
  static final String LIST =
      READ_SCHEDULE
          + """
          oldest() { head -n "$1" "$2" | sed 's/.*/"&"/; $!s/$/,/' | tr -d '\\n'; }
          succeed Listed "$(printf '"completeCount":%s,"complete":[%s],"incomplete":[%s]' \\
            "$(awk 'END { print NR }' complete)" "$(oldest 30 complete)" "$(oldest 10 incomplete)")"
          """;

  /**
   * Deletes the manifest first and the owner file last, so that an interrupted deletion leaves an
   * incomplete backup that the next listing finds. The store may have changed since the operator
   * decided, so the script checks again that a newer complete backup exists.
   */
  static final String DELETE =
      READ_SCHEDULE
          + """
          for id in $BACKUP_IDS; do
            if grep -qxF "$id" manifests; then
              sed '$d' complete | grep -qxF "$id" ||
                fail JobFailed "$URL/$id was kept, because it is the schedule's newest backup or belongs to another schedule"
              run "delete $URL/$id" rclone deletefile "$STORE/$id/manifest.json"
            elif ! grep -qxF "$id" incomplete; then
              continue
            fi
            run "delete $URL/$id" rclone delete "$STORE/$id/" --exclude "/$OWNER_FILE"
            run "delete $URL/$id" rclone delete "$STORE/$id/" --rmdirs
            [ "$KIND" != pvc ] || rmdir "$STORE/$id" || true
          done
          succeed Deleted
          """;

  private JobScripts() {}
}
