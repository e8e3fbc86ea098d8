## publish JSON Lines
start_empty
eddy publish loans loans.jsonl
bytes loans

## publish lines from standard input
start_empty
printf 'first\n{"id": 2.0}\n' | eddy publish loans
echo '{"timestamp":1,"value":21.5}' | eddy publish loans --format text
echo '{"key":"","value":{"base64":"AP8K"},"headers":{"desk":"east"}}' | eddy publish loans
bytes loans

## publish a JSON array and formatted JSON
start_empty
echo '[{"id":1},{"id":9007199254740993}]' > array.json; eddy publish loans array.json
printf '{\n  "id": 3\n}\n' > object.json; eddy publish loans object.json
bytes loans

## publish CSV and binary formats
start_empty
eddy publish loans loans.csv --key-format long
echo '{"key":1.5,"value":{"id":1}}' | eddy publish loans --key-format double --value-format msgpack
bytes loans

## publish to several partitions
start_empty --topic wide:5
eddy publish wide loans.jsonl
echo '{"partition":4,"key":"m-1","value":"fixed"}' | eddy publish wide --keep-partition
bytes wide

## publish invalid input
start_empty
printf '1\nmany\n' > numbers.txt; eddy publish loans numbers.txt --value-format integer
eddy publish loans missing.jsonl
echo '{"id":"one"}' | eddy publish loans --value-schema loan.avsc
bytes loans

## copy a topic as JSON and CSV
start_filled
eddy read loans --format json | eddy publish copy
eddy read loans --format csv > export.csv; eddy publish copy export.csv
bytes copy

## copy a 64-bit key through a tool that rounds it
start_empty
echo '{"key":9007199254740993,"value":"due"}' | eddy publish loans --key-format long
eddy read loans --key-format long --format json | round_numbers | eddy publish copy && bytes copy

## publish an edited export
start_filled
eddy read loans --max 1 --format json | jq -c '.value = "returned"' | eddy publish copy && bytes copy
echo 1 | eddy publish counts --value-format integer
eddy read counts --value-format integer --format json | jq -c '.value = 2' | eddy publish edited --value-format integer && bytes edited
eddy read counts --value-format integer --format json | jq -c '.value = 3' | eddy publish unencoded && bytes unencoded

## publish with a key, headers and a partition
start_empty --topic wide:3
echo plain | eddy publish wide --key m-1 --header desk=north --partition 2
echo '{"member":{"id":7}}' | eddy publish wide --key-field member.id
printf 'desk:east\tm-2|null\n' | eddy publish wide --key-separator '|' --parse-headers --null-marker null
bytes wide

## publish CSV rows as objects
start_empty
printf 'id,shelf,late\n1,007,true\n' > rows.csv; eddy publish loans rows.csv --key-field id
bytes loans

## publish an export of kcat
start_filled
kcat -CqeJ -b 127.0.0.1:9092 -m 60 -t loans > export.json
eddy publish copy export.json
eddy publish copy export.json --timestamp now
bytes copy
eddy publish whole loans.jsonl --format values
bytes whole

## publish a template with a placeholder for the topic
start_empty
echo '{"topic":"${TOPIC}","key":"k","value":"v"}' | eddy publish loans && bytes loans

## publish an object with the fields of kaf
start_empty
object='{"topic":"orders","partition":0,"offset":5,"timestamp":"2020-09-13T12:26:40Z","key":"k","payload":{"a":1}}'
echo "$object" | eddy publish loans && bytes loans

## publish with another partitioner and compression
start_empty --topic spread:7
echo one | eddy publish spread --key m-1; echo two | eddy publish spread --key m-1 --partitioner crc32 --compression gzip; bytes spread

## publish a dead letter without its retry headers
start_empty
echo '{"key":"m-1","value":"late","headers":{"retry_topic-attempts":"3","desk":"2"}}' > dead.jsonl
eddy publish loans dead.jsonl --reset-retries; bytes loans

## reject a write in read-only mode
start_empty
eddy publish loans loans.jsonl --read-only
EDDY_READ_ONLY=1 eddy publish loans loans.jsonl
bytes loans

## publish a file and standard input as one message each
start_empty
printf '\x0a\x03A-7\x10\x0a' > parcel.bin
eddy publish loans parcel.bin --format whole --key A-7 --header source=test
printf '<parcel>\r\n</parcel>\n' | eddy publish loans --format whole --key A-7; bytes loans
