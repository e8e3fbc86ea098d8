# Lags, offsets, counts and line numbers above 1,000, where a thousands separator would break a script.

## large numbers of a stopped group
start_large
eddy group reset desk --topic loans --to 1100 --yes
eddy group reset desk --topic loans --shift 1050 --yes --format json
eddy groups
eddy groups --format json
eddy group describe desk
eddy group describe desk --format json
mcp_join
tool describe '{"group":"desk"}' | mask_fields oldestAgeMs
tool describe '{"topic":"loans"}' | jq -c '{groups, partitions}' | mask_fields oldestAgeMs
tool describe '{}' | jq -c 'del(.clients)' | mask_fields oldestAgeMs
tool group '{"action":"reset","group":"desk","topic":"loans","shift":1010}'
eddy group delete desk --topic loans --yes

## large numbers of a running group
start_large && consume loans
eddy wait desk --caught-up --timeout 1m
eddy group describe desk
eddy read loans --from -1 --deliveries
eddy read loans --from -1 --deliveries --format json
mcp_join
tool wait_for '{"group":"desk","until":"lag0"}'

## large numbers of a topic
start_large
eddy topic purge loans --yes
seq 1200 | eddy publish loans
eddy topics
eddy topics --format json
eddy topic describe loans
eddy topic describe loans --format json | mask_fields id
eddy topic purge loans --yes --format json
seq 1300 | eddy publish loans
eddy topic delete loans --yes
eddy fault 1 Produce NOT_ENOUGH_REPLICAS 1500
eddy status | mask_text '(log|resident|limit|held)=\K\d+'
eddy status --format json | mask_fields '\w+Bytes'

## large numbers of messages
start_large
eddy read loans --from 4320 --max 1
eddy read loans --from 4320 --max 1 --format json
eddy read loans --from 4320 --max 1 --format csv
eddy trace m-4321 --key
eddy trace m-4321 --key --format json
eddy run check.kafka --bootstrap-servers 127.0.0.1:9092 | mask_text '[\d.]+(?=s\)$)' '^ {6}\K[A-Z].*'
mcp_join
tool read '{"topic":"loans","from":"earliest","filter":"value.id == 4321"}'
tool wait_for '{"topic":"loans","from":"earliest","filter":"value.id == 4321"}'
tool trace '{"value":"m-4321"}'
tool publish '{"topic":"loans","messages":[{"value":"last"}]}'
tool run '{"path":"check.kafka"}'

## large line numbers
perl -0777 -pi -e 's/^/"\n" x 1200/e' app/desk.py
eddy lint app --all | mask_text 'warning: \K.*(?= \[)'
eddy lint app --all --format json | jq -c .
eddy rename Overdue_Fees library.fee.event.charged.v1 --yes
