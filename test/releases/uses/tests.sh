## exec sets variables and returns the exit code
eddy exec -- printenv KAFKA_BOOTSTRAP_SERVERS SPRING_KAFKA_BOOTSTRAP_SERVERS SCHEMA_REGISTRY_URL
eddy exec --brokers 1 -- sh -c 'exit 7'
eddy exec --brokers 1 -- missing-program

## exec with a cluster file
cluster_file "$(< project.json)"
eddy exec -- bash -c 'bytes loans $KAFKA_BOOTSTRAP_SERVERS'
cluster_file '{"brokers":1,"schemaRegistry":false}'; eddy exec -- printenv SCHEMA_REGISTRY_URL

## exec with the caller's registry variable
name=SPRING_KAFKA_PROPERTIES_SCHEMA_REGISTRY_URL
env $name=mock://desk eddy exec --brokers 1 -- printenv $name
env $name=http://127.0.0.1:8085 eddy exec --brokers 1 -- printenv $name

## exec selects the cluster of other commands
eddy exec --file project.json --fail-on-findings -- sh -c 'eddy topics && eddy schema list'

## run a file on its own cluster
eddy run check.kafka --topic loans:1 --junit results.xml > /dev/null
sed -E 's/ time="[0-9.]+"/ time="0"/' results.xml | grep '<test'

## run a file with variables on another cluster
start_empty
mkdir .eddy; echo '{"test":{"desk":"west"}}' > .eddy/environments.json
printf 'PRODUCER\ntopic: loans\nkey: {{row.key}}\n-- @messages: loans.csv\n{{desk}} {{day}}\n' > rows.kafka
eddy run rows.kafka --env test --var day=Monday --bootstrap-servers 127.0.0.1:9092 > /dev/null
bytes loans

## run a failing file and an invalid file
sed -i s/60s/1s/ check.kafka; eddy run check.kafka --file project.json --var id=6 > /dev/null
echo PRODUCER > invalid.kafka; eddy run invalid.kafka > /dev/null

## run twice inside exec
cluster_file '{"brokers":1,"topics":{"loans":{"partitions":1}}}'
eddy exec -- sh -c 'eddy run fresh.kafka && eddy run fresh.kafka' > /dev/null

## publish from a file while a Fetch fault waits
start_empty --topic fees:3
seq 12 | sed 's/.*/k&:v/' | kcat -P -b 127.0.0.1:9092 -t fees -K :
printf 'PRODUCER\ntopic: fees\nkey: k1\nv\n' > send.kafka
eddy fault Fetch disconnect 1
eddy run send.kafka --bootstrap-servers 127.0.0.1:9092 > /dev/null && eddy status --format json | jq -c '.brokers[0].faults'
eddy read fees > /dev/null; eddy status --format json | jq '.brokers[0].faults | length'
