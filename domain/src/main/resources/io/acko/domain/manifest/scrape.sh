server_port=$1 exporter_port=$2 on_error=$3
trap '' PIPE
scrape() {
  exec 3<>"/dev/tcp/127.0.0.1/$server_port" 4<>"/dev/tcp/127.0.0.1/$exporter_port" || return
  login=$(printf '%s:%s' "$BASIC_AUTH_USERNAME" "$BASIC_AUTH_PASSWORD" | base64 -w 0)
  printf 'GET /metrics HTTP/1.0\r\nAuthorization: Basic %s\r\n\r\n' "$login" >&4
  read -r -t 30 _ status _ <&4 && [[ $status == [1-5][0-9][0-9] ]] && echo "$status"
}
until status=$(scrape 2>/dev/null); do sleep 1; done
if [[ $status == 5* && $on_error == fail ]]; then
  echo "the exporter answers HTTP $status on /metrics; check the labels and variables in spec.monitoring"
  exit 1
fi
: > __SCRAPED_FILE__
exec sleep infinity
