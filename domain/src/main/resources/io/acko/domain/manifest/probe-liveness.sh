if [[ $0 == liveness ]]; then
  trap 'exit 0' EXIT
  [[ -e ${3:-} ]] && exit
  # shellcheck disable=SC2016 # the inner shell expands its argument
  exec 4< <(exec 2>/dev/null
    timeout $((($2 + 1) / 2)) bash -c 'exec 3<>"/dev/tcp/127.0.0.1/$0" || exit
    printf "\2\2\0\0\0\0\0\20%016d" 0 >&3
    read -r -n 1 <&3' "$1"
    echo $?)
  read -r -t "$(($2 / 4)).5" <&4 && exit
  # The request stays open, because a server that has just caught up is idle too.
  for _ in 1 2 3; do
    for process in /proc/[0-9]*; do
      read -r name < "$process/comm" && [[ $name == asd* ]] || continue
      found=1
      grep -q ') [RD] ' "$process"/task/*/stat && exit
    done
  done 2>/dev/null
  [[ $found ]] && read -r status <&4 && ((status == 124)) || exit
  # A thread also sleeps while it sends to a client that does not read.
  printf -v port %04X "$1"
  grep -qE ":$port [0-9A-F:]+ 01 0*[1-9A-F][0-9A-F]*:" /proc/net/tcp && exit
  trap - EXIT
  echo "the server does not respond, and waits for neither a CPU nor a disk"
  exit 1
fi
