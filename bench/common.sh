# What both benchmarks share: the build, servers that are started and stopped by their own pid, and medians.
# Sourced with `home` set to the root of the tree.

# shellcheck source=../tools/jdk.sh
source "$home/tools/jdk.sh"

target=$home/bench/target
run_folder=$target/run
measures=$run_folder/measures.tsv
results=${RESULTS:-$target/results.md}
client_options=(-Xms512m -Xmx512m -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED
  --sun-misc-unsafe-memory-access=allow)

# What is measured has both of the JVM's compilers; `taffrail cluster up` leaves one out where nodes are more than processors.
export TAFFRAIL_JAVA_OPTS=${TAFFRAIL_JAVA_OPTS:-}

export KAFKA_HOME=${KAFKA_HOME:-$target/kafka}
KAFKA_PEER=${KAFKA_PEER:-$home/bench/kafka/control}

say() { echo "$(basename "$0"): $*" >&2; }
fail() { say "$*"; exit 1; }

build() {
  (cd "$home" && ./taffrail build) >&2
  say "building the loads …"
  rm -rf "$target/lib" "$home/testing/faults/target/lib"
  (cd "$home" && mvn -q -Pquick -DskipTests -pl bench,testing/faults -am package) >&2
  touch "$target/.built"
}

# Builds only when a source is newer, since a build just before a measurement would slow it down.
build_if_stale() {
  if [[ ! -f $target/.built || -n $(find "$home" \( -name target -o -name node_modules -o -name .git \) -prune -o \
      \( -path '*/src/main/*' -o -name pom.xml \) -type f -newer "$target/.built" -print -quit) ]]; then
    build
  fi
}

load() { # main class, arguments …
  "$JAVA_HOME/bin/java" "${client_options[@]}" -cp "$target/lib/*" "$@"
}

is_listening() { (echo >"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }

free_port() { # the first to try
  local port=$1
  while is_listening "$port"; do port=$((port + 1)); done
  echo "$port"
}

await_port() { # port, pid, log
  local tries
  for ((tries = 0; tries < 600; tries++)); do
    is_listening "$1" && return
    kill -0 "$2" 2>/dev/null || fail "the server ended while it started: see $3"
    sleep 0.1
  done
  fail "nothing listens on port $1 after 60 s: see $3"
}

# Sets node_options, and adds to KAFKA_EXTRA.
use_tls() { # the file of the clients' settings
  local keys=$run_folder/keys.p12
  "$JAVA_HOME/bin/keytool" -genkeypair -keyalg EC -dname CN=bench -ext san=ip:127.0.0.1 -keystore "$keys" -storepass benchmark 2>/dev/null
  printf '%s\n' ssl.{key,trust}store.{"location=$keys",type=PKCS12,password=benchmark} >"$run_folder/tls.properties"
  { echo security.protocol=SSL; grep trust "$run_folder/tls.properties"; } >>"$1"
  node_options=(--config "$run_folder/tls.properties" --set listener.security.protocol.map=KAFKA:SSL)
  { echo listener.security.protocol.map=PLAINTEXT:SSL,CONTROLLER:PLAINTEXT; echo inter.broker.listener.name=PLAINTEXT; cat "$run_folder/tls.properties"; } >>"$KAFKA_EXTRA"
}

taffrail_pid=
start_taffrail() { # data directory, more options
  http_port=$(free_port 28080)
  kafka_port=$(free_port 29392)
  mkdir -p "$1"
  # The launcher becomes the server, so its pid is the server's.
  "${TAFFRAIL:-$home/taffrail}" up --data "$1/data" --http-port "$http_port" --kafka-port "$kafka_port" "${@:2}" >"$1/server.log" 2>&1 &
  taffrail_pid=$!
  await_port "$kafka_port" "$taffrail_pid" "$1/server.log"
  await_port "$http_port" "$taffrail_pid" "$1/server.log"
  taffrail_address=127.0.0.1:$kafka_port
}

stop_taffrail() {
  [[ -n $taffrail_pid ]] || return 0
  kill "$taffrail_pid" 2>/dev/null || true
  wait "$taffrail_pid" 2>/dev/null || true
  taffrail_pid=
}

# /proc/PID/stat counts ticks of 10 ms; the name in brackets may hold blanks, so the fields are taken after it.
cpu_seconds() { # pid
  sed 's/.*) //' "/proc/$1/stat" | awk -v hz="$(getconf CLK_TCK)" '{printf "%.2f\n", ($12 + $13) / hz}'
}

memory_mb() { # pid, VmHWM (the peak) or VmRSS (now)
  awk -v field="$2:" '$1 == field {printf "%.0f\n", $2 / 1024}' "/proc/$1/status"
}

# The proportional set size: a page that n processes share counts as an n-th for each, so that a sum over processes counts it once.
shared_memory_mb() { # pid
  awk '$1 == "Pss:" {printf "%.0f\n", $2 / 1024}' "/proc/$1/smaps_rollup"
}

field() { # name, from a load's name=value line
  grep -o "\b$1=[^ ]*" | tail -1 | cut -d= -f2
}

record() { # measure, server, value
  [[ $3 =~ ^[0-9.]+$ ]] || fail "$1 of $2 gave '$3' and no number: see the lines above"
  printf '%s\t%s\t%s\n' "$1" "$2" "$3" >>"$measures"
  say "$2: $1 = $3"
}

median() { # measure, server
  awk -F'\t' -v m="$1" -v s="$2" '$1 == m && $2 == s {print $3}' "$measures" | sort -g |
    awk '{v[NR] = $1} END {if (NR) printf "%.6g\n", NR % 2 ? v[(NR + 1) / 2] : (v[NR / 2] + v[NR / 2 + 1]) / 2}'
}

ratio_table() { # the server that Taffrail is compared with
  printf '\n| Median | Taffrail | %s | Ratio |\n|---|---:|---:|---:|\n' "$1"
  cut -f1 "$measures" | awk '!seen[$0]++' | while read -r measure; do
    awk -v m="$measure" -v a="$(median "$measure" Taffrail)" -v b="$(median "$measure" "$1")" 'BEGIN {printf "| %s | %.7g | %.7g | %s |\n", m, a, b, a * b ? sprintf("%.2f×", a / b) : ""}'
  done
}

machine() {
  echo "$(nproc) cores ($(awk -F': ' '/model name/ {print $2; exit}' /proc/cpuinfo)), $(awk '/MemTotal/ {printf "%.0f GB", $2 / 1048576}' /proc/meminfo) of memory, Linux $(uname -r), Java $("$JAVA_HOME/bin/java" -version 2>&1 | sed -n 's/.*version "\([^"]*\)".*/\1/p'), commit $(git -C "$home" rev-parse --short HEAD 2>/dev/null || echo unknown)"
}
