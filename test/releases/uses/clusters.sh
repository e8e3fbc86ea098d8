## start the default cluster
start --topic loans:3
eddy topics
stop

## start the cluster of a file
start_project
eddy topics
bytes loans

## start a cluster with invalid options or a used port
eddy broker --brokers 10
start_empty
start --brokers 1

## stop a cluster with its standard input
eddy broker --port 0 --brokers 1 --stop-with-stdin < /dev/null

## restart a stored cluster
start_project --data-dir data
echo stored | eddy publish loans
stop
start --data-dir data
bytes loans

## change the config of an empty stored topic
cluster_file '{"brokers":1,"topics":{"loans":{}}}'; start --data-dir data && stop
cluster_file '{"brokers":1,"topics":{"loans":{"configs":{"cleanup.policy":"compact"}}}}'; start --data-dir data
eddy topic describe loans --all --format json | jq -r '.configs[] | select(.name == "cleanup.policy").value'

## lower the retention of a stored topic with messages
cluster_file '{"brokers":1,"topics":{"loans":{}}}'; start --data-dir data && echo due | eddy publish loans && stop
cluster_file '{"brokers":1,"topics":{"loans":{"configs":{"retention.ms":1000}}}}'; start --data-dir data
eddy topic describe loans --all --format json | jq -r '.configs[] | select(.name == "retention.ms").value'

## start 60,000 partitions
cluster_file "$(jq -n '{brokers: 1, topics: [range(6) | {"shelf-\(.)": {partitions: 10000}}] | add}')"
eddy exec -- echo started

## log in with client.properties
start_empty --sasl plain --user anna:test-only
echo private | eddy publish loans --config login.properties
eddy read loans --config login.properties
sed -i s/test-only/wrong/ login.properties; eddy topics --config login.properties

## select one of two clusters
start_empty
cluster_file '{"brokers":1,"port":19092,"topics":{"fees":{}}}'; eddy topics
start && eddy topics
eddy topics --bootstrap-servers 127.0.0.1:9092
KAFKA_BOOTSTRAP_SERVERS=127.0.0.1:19092 env -C .. eddy topics

## delete a topic while the project's port is closed
start_project
mkdir ../other; cd ../other; cluster_file '{"port":19092}'
eddy topic delete loans --yes --format json

## connect with an invalid cluster file
start_empty
cluster_file '{"port":9092,"topics":{"loans":{"partitons":1}}}'
eddy topics
eddy exec -- echo started

## connect without a cluster
eddy topics
eddy doctor > /dev/null

## apply a cluster file
start_empty --schema-registry 8081
cluster_file "$(< project.json)"
eddy apply > /dev/null
eddy apply --yes --seed --format json --schema-registry http://127.0.0.1:8081
bytes loans

## apply schemas without a registry
start_empty
eddy apply --file project.json --yes --format json

## import a Compose file
cd compose; eddy init > /dev/null
find . -type f | sort
eddy init > /dev/null
start && eddy topics --bootstrap-servers 127.0.0.1:19092

## start a broker for development
start --dev --no-file --brokers 1
stop

## limit the disk space of a broker
start_empty --data-dir data --disk-limit 2048
eddy status --format json | jq '.. | .limitBytes? // empty'
stop

## connect to the default cluster while its first broker is down
start --no-file --topic loans:1
eddy fault stop 1 > /dev/null
eddy topics | cut -f 1

## write more than the memory limit
start_empty --memory-limit 16
perl -e 'print "x" x 10_000, "\n" for 1..3000' | eddy publish loans
eddy read loans | wc -l
eddy doctor --format json

## report rejected writes
start_empty --memory-limit 16 --disk-limit 0
jq -nc 'range(3000) | {key: tostring, value: ("x" * 10000)}' | eddy publish loans > /dev/null
eddy status --format json | jq -c '.memory | {refusing, rejectionReasons: (.rejectionReasons | map(type))}'

## publish a message above 16 MiB
start_empty --set message.max.bytes=20000000
head -c 17000000 /dev/urandom > large.bin && eddy publish loans large.bin --format whole
kcat -Cqe -b 127.0.0.1:9092 -t loans -f '%s' | cmp - large.bin
