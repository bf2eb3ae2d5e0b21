# shellcheck shell=sh disable=SC2154
# The programs that the selected tests need. Sourced by ./test, after prerequisites.sh. The tests get the paths in CHROMIUM, COMPOSE, NGINX, PYTHON, POSTGRES_BIN and
# KAFKA_GO_PATH; set these variables for programs in other places.

may_install() { [ -z "$named_tests" ] && has micromamba; }

find_chromium() {
  for candidate in "${CHROMIUM:-}" chromium chromium-browser google-chrome '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome' \
    /Applications/Chromium.app/Contents/MacOS/Chromium; do
    if [ -n "$candidate" ] && found=$(command -v "$candidate"); then export CHROMIUM="$found" && return; fi
  done
  return 1
}

# A version manager's Python may precede the system's, which has the distribution's packages.
find_python() {
  for candidate in "${PYTHON:-}" python3 /usr/bin/python3; do
    if [ -n "$candidate" ] && "$candidate" -c 'import kafka, confluent_kafka, requests, aiohttp, websockets' 2>/dev/null; then
      PYTHON=$(command -v "$candidate")
      export PYTHON && return
    fi
  done
  return 1
}

find_postgres() {
  for candidate in "${POSTGRES_BIN:-}/initdb" "$(command -v initdb || true)" /usr/lib/postgresql/*/bin/initdb /usr/libexec/postgresql*/initdb \
    /opt/homebrew/opt/postgresql*/bin/initdb /usr/local/opt/postgresql*/bin/initdb; do
    if [ -x "$candidate" ]; then export POSTGRES_BIN="${candidate%/initdb}" && return; fi
  done
  return 1
}

find_nginx() {
  NGINX=$(command -v "${NGINX:-nginx}" || command -v /usr/sbin/nginx) && export NGINX
}

find_kafka_go() {
  for candidate in "${KAFKA_GO_PATH:-}" /usr/share/gocode; do
    if [ -d "$candidate/src/github.com/segmentio/kafka-go" ]; then export KAFKA_GO_PATH="$candidate" && return; fi
  done
  return 1
}

check_client_programs() {
  has jq || lacks jq jq jq jq jq
  has kcat || lacks kcat kcat kcat kcat kcat
  find_python || lacks 'kafka-python, confluent-kafka, requests, aiohttp and websockets' \
    'python3-kafka python3-confluent-kafka python3-requests python3-aiohttp python3-websockets' - - - \
    'pip install kafka-python confluent-kafka requests aiohttp websockets, in a virtual environment whose python is in PYTHON'
  has go || lacks Go golang-go golang go go
  find_kafka_go || lacks kafka-go golang-github-segmentio-kafka-go-dev - - - 'set KAFKA_GO_PATH to a GOPATH with github.com/segmentio/kafka-go'
  has h2load || lacks h2load nghttp2-client nghttp2 nghttp2 nghttp2
  has wrk || lacks wrk wrk - wrk wrk
  find_nginx || lacks nginx nginx nginx nginx nginx
  has caddy || lacks Caddy caddy caddy caddy caddy
  has haproxy || has /usr/sbin/haproxy || lacks HAProxy haproxy haproxy haproxy haproxy
  check_conda_program Traefik traefik traefik
  find_chromium || lacks Chromium chromium chromium chromium - 'install Chrome or Chromium, and set CHROMIUM to its path'
}

has_kubernetes() { has helm && has kubectl && has kube-apiserver && has kube-controller-manager && has etcd; }

# Distributions have no package of kube-apiserver, so these come from conda-forge.
check_kubernetes_programs() {
  kubernetes=${XDG_CACHE_HOME:-$HOME/.cache}/taffrail/kubernetes
  set -- micromamba create -y -q -p "$kubernetes" --override-channels -c conda-forge kubernetes-helm kubernetes-client kubernetes-server etcd
  export PATH="$PATH:$kubernetes/bin"
  if ! has_kubernetes && may_install; then
    echo "test: installing Helm, kubectl, kube-apiserver, kube-controller-manager and etcd in $kubernetes" >&2
    "$@" >/dev/null </dev/null || true
  fi
  has_kubernetes || lacks 'Helm, kubectl, kube-apiserver, kube-controller-manager and etcd' - - - - "add them to PATH, or install micromamba and run: $*"
}

check_conda_program() { # name, its package in conda-forge and Homebrew, command
  conda_prefix=${XDG_CACHE_HOME:-$HOME/.cache}/taffrail/$2
  export PATH="$PATH:$conda_prefix/bin"
  if ! has "$3" && may_install; then
    echo "test: installing $1 in $conda_prefix" >&2
    micromamba create -y -q -p "$conda_prefix" --override-channels -c conda-forge "$2" >/dev/null </dev/null || true
  fi
  has "$3" || lacks "$1" - - - "$2" \
    "add $3 to PATH, or install micromamba and run: micromamba create -y -q -p $conda_prefix --override-channels -c conda-forge $2"
}

# Debian has only MariaDB.
check_mysql() {
  mysql_prefix=${XDG_CACHE_HOME:-$HOME/.cache}/taffrail/mysql-server
  set -- micromamba create -y -q -p "$mysql_prefix" --override-channels -c conda-forge mysql-server mysql-client
  export PATH="$PATH:$mysql_prefix/bin"
  if ! has mysqld && may_install; then
    echo "test: installing MySQL in $mysql_prefix" >&2
    "$@" >/dev/null </dev/null || true
  fi
  has mysqld || lacks MySQL - - - mysql "add mysqld and mysql to PATH, or install micromamba and run: $*"
}

has_librdkafka() { "$LIBRDKAFKA_PYTHON" -c 'import confluent_kafka as c; assert c.libversion()[1] >= 0x020c0000' 2>/dev/null; }

# The fault runner uses a current librdkafka beside the distribution's.
check_librdkafka() {
  librdkafka=${XDG_CACHE_HOME:-$HOME/.cache}/taffrail/librdkafka
  export LIBRDKAFKA_PYTHON="${LIBRDKAFKA_PYTHON:-$librdkafka/bin/python}"
  if ! has_librdkafka && may_install; then
    echo "test: installing librdkafka in $librdkafka" >&2
    micromamba create -y -q -p "$librdkafka" --override-channels -c conda-forge 'python-confluent-kafka>=2.12' >/dev/null </dev/null || true
  fi
  has_librdkafka || lacks 'confluent-kafka 2.12+' - - - - 'set LIBRDKAFKA_PYTHON to a Python that has it, or install micromamba'
}

# Sets COMPOSE to a command that can read the secured file. It needs no engine for that. Compose 1 prints its usage instead, and succeeds.
find_compose() { # additional candidates …
  for candidate in "${COMPOSE:-}" 'docker compose' docker-compose "$@"; do
    if [ -n "$candidate" ] && sh -c "$candidate -f docker-compose.yml -f docker-compose.secured.yml config --format json" 2>/dev/null | grep -q '"services"'; then
      export COMPOSE="$candidate" && return
    fi
  done
  return 1
}

# Debian 12 has only Compose 1.
check_compose() {
  compose=${XDG_CACHE_HOME:-$HOME/.cache}/taffrail/compose
  if ! find_compose "'$compose/bin/docker-compose'" && may_install; then
    echo "test: installing Compose in $compose" >&2
    micromamba create -y -q -p "$compose" --override-channels -c conda-forge docker-compose >/dev/null </dev/null || true
  fi
  find_compose "'$compose/bin/docker-compose'" && return
  if has docker-compose; then set -- - - - -; else set -- docker-compose docker-compose docker-cli-compose docker-compose; fi
  lacks 'Compose 2.24.4+' "$@" 'install it from https://docs.docker.com/compose/install/ and set COMPOSE, or install micromamba'
}

check_test_programs() {
  has bash || lacks bash bash bash bash bash
  has openssl || lacks openssl openssl openssl openssl openssl
  has ps || lacks ps procps procps-ng procps-ng -
  has curl || lacks curl curl curl curl curl
  if [ -z "$modules" ]; then
    has shellcheck || lacks ShellCheck shellcheck ShellCheck shellcheck shellcheck
    has pyflakes3 || has pyflakes || lacks Pyflakes pyflakes3 python3-pyflakes py3-pyflakes - 'run: pipx install pyflakes'
    has mypy || lacks mypy mypy python3-mypy py3-mypy mypy
  fi
  if selects testing/system-tests; then check_client_programs; fi
  if selects testing/system-tests || selects deploy; then
    { has promtool && has prometheus; } || lacks Prometheus prometheus - prometheus prometheus 'download it from https://prometheus.io and add it to PATH'
  fi
  if selects deploy; then check_compose; fi
  if selects controller-service || selects_part clients || selects_part connectors; then find_postgres || lacks PostgreSQL postgresql postgresql-server postgresql postgresql@17; fi
  if selects_part connectors; then check_mysql; fi
  if selects_part connectors; then check_conda_program OpenSearch opensearch opensearch; fi
  if selects deploy && [ "$(uname -s)" = Linux ]; then
    has dash || lacks dash dash dash dash dash
    has busybox || lacks BusyBox busybox busybox busybox -
    if [ "$(uname -m)" = x86_64 ]; then has qemu-x86_64 || lacks QEMU qemu-user qemu-user qemu-x86_64 -; fi
  fi
  if selects_part kubernetes && [ "$(uname -s)" = Linux ]; then check_kubernetes_programs; fi
  if { [ "$mode" = swarm ] || [ "$mode" = part ]; } && selects testing/system-tests && [ "$(uname -s)" = Linux ]; then check_librdkafka; fi
  if selects testing/system-tests; then check_conda_program SeaweedFS seaweedfs weed; fi
  # Only root can install the Debian package and start a container engine. Other users skip these tests, and the summary says so.
  [ "$package_manager" = apt-get ] || return 0
  if selects testing/system-tests; then has faketime || lacks faketime faketime - - -; fi
  if selects_part deployment; then has lintian || lacks lintian lintian - - -; fi
  [ "$(id -u)" -eq 0 ] || return 0
  if selects testing/system-tests; then has mkfs.ext4 || lacks mkfs.ext4 e2fsprogs - - -; fi
  if selects testing/system-tests; then has ip || lacks ip iproute2 - - -; fi
  if selects testing/system-tests; then has nft || lacks nftables nftables - - -; fi
  if selects deploy; then has systemd-sysusers || lacks systemd-sysusers 'systemd-standalone-sysusers systemd-standalone-tmpfiles' - - -; fi
  if selects_part deployment; then
    has dockerd || lacks Docker docker.io - - -
    has docker-compose || lacks docker-compose docker-compose - - -
    has debootstrap || lacks debootstrap debootstrap - - -
  fi
  if selects_part disks; then
    has mkfs.xfs || lacks mkfs.xfs xfsprogs - - -
    { has mkfs.exfat && has mount.exfat-fuse; } || lacks exFAT 'exfatprogs exfat-fuse' - - -
    has mergerfs || lacks mergerfs mergerfs - - -
    has mkfs.btrfs || lacks mkfs.btrfs btrfs-progs - - -
  fi
}
