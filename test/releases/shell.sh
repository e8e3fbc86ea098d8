# The functions that a use can call. Each use runs in its own network namespace, in a copy of files/.
set -o pipefail
trap 'kill -KILL $(jobs -p) 2>/dev/null' EXIT
ip link set lo up || exit

# Writes the project's cluster file.
cluster_file() { mkdir -p .eddy && echo "$1" > .eddy/cluster.json; }

# Runs "eddy broker" in the background, and prints its first line. Descriptor 3 is its standard input.
start() {
  local pipe=$(mktemp -u) line
  mkfifo "$pipe.in" "$pipe.out"
  eddy broker "$@" < "$pipe.in" > "$pipe.out" &
  broker=$!
  exec 3> "$pipe.in" {output}< "$pipe.out"
  if read -r line <&$output; then echo "$line"; else wait $broker; fi
}

# Stops the cluster that was started last, and returns its exit code.
stop() { echo quit >&3; wait $broker; }

# Starts one broker on port 9092 with the empty topic "loans". The timestamps in files/ are old, so retention is off.
start_empty() { start --no-file --brokers 1 --topic loans:1 --set num.partitions=1 --set log.retention.ms=-1 "$@" > /dev/null; }

# The same with the messages of loans.jsonl.
start_filled() { start_empty "$@" && eddy publish loans loans.jsonl; }

# The same with 4,500 generated messages.
start_large() { start_empty && seq 4500 | jq -c '{key: "m-\(.)", value: {id: .}, timestamp: 1600000000000}' | eddy publish loans; }

# Starts the cluster of project.json, which has a registry and a seed file.
start_project() { cluster_file "$(< project.json)" && start "$@" > /dev/null; }

# Starts a cluster with each kind of value, all in the topic "mixed" and each in its own topic, such as "only-gzip".
# Both are needed, because Eddy detects some formats per topic and others per message.
kinds='text json avro gzip binary null'
start_values() {
  cluster_file '{"port":9092,"schemaRegistry":true}'
  start_empty --schema-registry 8081 --schema loan=loan.avsc && eddy publish mixed values.jsonl || return
  for kind in $kinds; do grep "\"$kind\"" values.jsonl | eddy publish "only-$kind" || return; done
}

# mask_text PATTERN... replaces the matches of Perl patterns, for text that varies between runs or is written for people.
mask_text() { local IFS='|'; pattern="$*" perl -pe 's/$ENV{pattern}/…/g'; }

# mask_fields NAME... replaces the values of JSON fields, and keeps their types.
mask_fields() {
  local IFS='|'
  names="$*" perl -pe 's/"(?:$ENV{names})":\K[\d.]+/0/g; s/"(?:$ENV{names})":\K"(?:[^"\\]|\\.)*"/"…"/g'
}

# bytes TOPIC [BROKERS] prints the messages with kcat, so that an error of "eddy read" cannot hide one of "eddy publish".
# The numbers in parentheses are lengths, and -1 is null.
bytes() {
  kcat -Cqe -b "${2:-127.0.0.1:9092}" -X fetch.wait.max.ms=5 -m 60 -t "$1" -f '%p:%o %T key(%K)=%k value(%S)=%s headers=%h<end>' |
    perl -0777 -ne 's/([^ -~]|\\)/sprintf("\\x%02x", ord $1)/ge; print "$_\n" for sort split /<end>/'
}
export -f bytes

# Runs a command whose output is a terminal.
on_terminal() { SHELL=$BASH script -qec "stty cols 200; ${*@Q}" /dev/null < /dev/null; }

# Runs a consumer of the group "desk" in the background.
consume() { kcat -q -b 127.0.0.1:9092 -X auto.offset.reset=earliest -X auto.commit.interval.ms=100 -G desk "$@" > /dev/null & }

# Waits until the cluster knows the process of each connection. It looks them up in the background.
wait_for_processes() {
  for _ in {1..100}; do
    eddy status --clients --format json | jq -se 'length > 0 and all(.pid)' > /dev/null && return
    sleep 0.2
  done
  return 1
}

# Copies JSON Lines and rounds their numbers to doubles, as JavaScript and jq 1.6 do. Later versions of jq do not.
round_numbers() { node -e 'readline.createInterface(process.stdin).on("line", (line) => console.log(JSON.stringify(JSON.parse(line))))'; }

# Runs "eddy mcp" in the background, on descriptors 4 and 5.
mcp() {
  local pipe=$(mktemp -u)
  mkfifo "$pipe.in" "$pipe.out"
  eddy mcp "$@" < "$pipe.in" > "$pipe.out" &
  exec 4> "$pipe.in" 5< "$pipe.out"
  request initialize '{"protocolVersion":"2025-06-18","capabilities":{},"clientInfo":{"name":"test","version":"1"}}' > /dev/null &&
    echo '{"jsonrpc":"2.0","method":"notifications/initialized"}' >&4
}

# Runs "eddy mcp", lets it start the cluster of project.json, and sets $brokers.
mcp_project() {
  cluster_file "$(< project.json)" && mcp && brokers=$(tool cluster '{"action":"start"}' | jq -r '.bootstrapServers[0]')
}

# Runs "eddy mcp" on the cluster that is running on port 9092.
mcp_join() {
  [[ -e .eddy/cluster.json ]] || cluster_file '{"port":9092}'
  mcp && tool cluster '{"action":"start"}' > /dev/null
}

# request METHOD PARAMETERS prints the response of the MCP server. It runs in a subshell, whose process ID is the request's ID.
request() (
  echo "{\"jsonrpc\":\"2.0\",\"id\":$BASHPID,\"method\":\"$1\",\"params\":$2}" >&4
  grep -m 1 -E "\"id\":$BASHPID[,}]" <&5
)

# tool NAME ARGUMENTS prints the result of an MCP tool. An error goes to standard error, with exit code 1.
tool() {
  request tools/call "{\"name\":\"$1\",\"arguments\":$2}" |
    jq -r 'if .error or .result.isError then halt_error(1) else .result.content[].text end'
}

# with_cluster OPTIONS CODE runs JavaScript with the result of startCluster(OPTIONS) as "cluster".
# sh() runs a command with the brokers' addresses in $BROKERS, and print() prints a value as JSON.
with_cluster() {
  node --input-type=module -e "
    import { execFileSync } from 'node:child_process';
    import { startCluster } from 'eddy-kafka';
    const cluster = await startCluster($1);
    const env = { ...process.env, BROKERS: cluster.bootstrapServers };
    const sh = (command) => execFileSync('bash', ['-c', command], { env, stdio: 'inherit' });
    const print = (value) => console.log(JSON.stringify(value));
    $2;
    await cluster.stop();"
}
