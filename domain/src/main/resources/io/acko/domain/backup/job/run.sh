# The start of every script of a Job (ADR 0082). It needs only POSIX sh and BusyBox.
# Scripts write what they observe to facts/, and do what the operator's image wrote to plan/.
# Without -f, a namespace named * would be replaced with the names of files.
set -euf
export LC_ALL=C HOME="$SCRATCH" TMPDIR="$SCRATCH"
cd "$SCRATCH"
mkdir -p facts

# fail REASON MESSAGE
fail() {
  printf '%s %s\n' "$1" "$2" | tee "$REPORT" >&2
  exit 1
}

# Removes a secret from $error.
hide() {
  while [ ${#1} -gt 2 ] && [ "${error#*"$1"}" != "$error" ]; do
    error="${error%%"$1"*}**${error#*"$1"}"
  done
}

# run ACTION COMMAND... leaves the command's output in the file out and its log in the file log.
# Both tools exit with the same code for most errors, so the text decides the reason.
# Unknown errors are transient.
run() {
  action=$1
  shift
  rm -f succeeded
  { "$@" </dev/null 2>&1 >out && : >succeeded; } | tee log >&2
  [ ! -e succeeded ] || return 0
  error=$(grep -m 1 '^RESPONSE [0-9]' log || tail -n 1 log)
  hide "${AWS_SECRET_ACCESS_KEY:-}"
  hide "${AWS_ACCESS_KEY_ID:-}"
  hide "${AZURE_STORAGE_KEY:-}"
  error=$(
    sed -E 's/^.*[ "]error"?[:=]"(.*)"}?$/\1/
      s/^.*(NOTICE|ERROR|CRITICAL) ?: //; s/^.*last error was: //
      s/(RequestID|HostID): [^,]*, //g; s/\\n/ /g; s/\\//g' <<END
$error
END
  )
  case "$KIND $1 $error" in
    *'invalid header field value'*)
      fail StoreAccessDenied "AWS_ACCESS_KEY_ID contains a line break. Create the Secret without it" ;;
    *'no EC2 IMDS role found'*)
      fail StoreCredentialsMissing "The Job got no credentials for $URL" ;;
    *'certificate signed by unknown authority'*)
      fail StoreAccessDenied "The certificate of $URL is from an unknown CA. Set caSecretName" ;;
    *'invalid sindex index type: set'*)
      fail JobFailed "Cannot $action, because this absctl cannot read a set index that sindex-create made. Remove it with sindex-delete, then set enable-index: true for its set in spec.aerospikeConfig" ;;
    *ExpiredToken* | *RequestTimeTooSkewed*) reason=StoreUnavailable ;;
    *'StatusCode: 40'[13]* | *'RESPONSE 40'[13]* | pvc*'permission denied'* | pvc*'read-only file system'*)
      reason=StoreAccessDenied ;;
    [!p]*\ rclone*'directory not found'*) fail BucketNotFound "The bucket of $URL does not exist" ;;
    *NoSuchBucket* | *'StatusCode: 301'* | *AuthorizationHeaderMalformed*) reason=BucketNotFound ;;
    "$KIND rclone "* | *'operation error S3'* | *'no space left'*) reason=StoreUnavailable ;;
    *) reason=JobFailed ;;
  esac
  fail $reason "Cannot $action: $(printf %.500s "${error:-$1 was killed}")"
}
