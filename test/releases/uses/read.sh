## read as text, JSON and CSV
start_filled
eddy read loans
eddy read loans --format json
eddy read loans --format csv

## read a range of offsets
start_filled
eddy read loans --from 1 --to 2 --partition 0
eddy read loans --from -1
eddy read loans --follow --max 1

## read a range of times
start_filled
eddy read loans --from 2020-09-13T12:27:00Z --to 1600000120000
eddy read loans --from 1h
eddy read loans --from 1600000060

## read with filters
start_filled
eddy read loans --where 'value.id > 1'
eddy read loans --search north
eddy read loans --latest-per-key
eddy read loans --where 'value.id >'

## read several topics
start_filled
echo paid | eddy publish fees
eddy read 'lo*' fees --from -2
eddy read loans fees --from -1 --format json
eddy read missing

## read binary data and control characters
start_empty
echo '{"key":{"base64":"AAAA/w=="},"value":"a\tb\nc\u001b[1m"}' | eddy publish loans
eddy read loans
eddy read loans --format json
eddy read loans --key-format integer --format json
eddy read loans --key-format integer --format csv

## read a transaction
start_empty
echo lent | kcat -Pq -m 60 -b 127.0.0.1:9092 -t loans -z gzip -X transactional.id=desk
eddy read loans --follow --max 1
eddy topics
eddy topics --format json

## trace a value
start_filled
eddy trace m-1 --key
eddy trace 2 --field id --format json
eddy trace nowhere

## read a gzip value
start_empty --topic packed:1
echo '{"state":"DUE"}' | gzip | eddy publish packed --format whole
eddy read packed --value-format gzip --search DUE --format json | jq -c .value

## expect a field of a gzip value
start_empty --topic packed:1
echo '{"state":"DUE"}' | gzip | eddy publish packed --format whole
printf 'CONSUMER due\ntopic: packed\nfrom: earliest\n-- @expect: value.state == "DUE"\n-- @within: 60s\n' > packed.kafka
eddy run packed.kafka --bootstrap-servers 127.0.0.1:9092 | mask_text '[\d.]+(?=s\)$)'

## read one key, objects and deliveries
start_filled
eddy read loans --key m-1
eddy read loans --format json --value-format json
eddy read loans --max 1 --deliveries --format json
eddy trace m-2 --key --deliveries --format json

## filter a Connect date by its number on a terminal
start_empty && eddy publish loans connect.jsonl
on_terminal eddy read loans --where 'value.payload.day == 19000' | grep -o 'loan-[0-9]'
on_terminal eddy read loans --where 'value.payload.day > 19000' | grep -o 'loan-[0-9]'
on_terminal eddy read loans --where 'value.payload.day != 19000' | grep -o 'loan-[0-9]'

## filter a Connect date by its text on a terminal
start_empty && eddy publish loans connect.jsonl
on_terminal eddy read loans --where 'value.payload.day == "2022-01-08"' | grep -o 'loan-[0-9]'
on_terminal eddy read loans --where 'value.payload.day != "2022-01-08"' | grep -o 'loan-[0-9]'

## search a displayed line, and compare a number with text
start_empty
printf '{"id":1001,"status":"PAID"}\n{"id": 1002, "status" : "PAID"}\n{"id":1003,"status":"OPEN"}\n' | eddy publish loans
eddy read loans --search '"status": "PAID"' --format json | jq .offset
eddy read loans --where 'value.id == "1001"'
eddy read loans --where 'string(value.id) == "1001"' --format json | jq .offset

## read from a local time
start_filled
TZ=Asia/Seoul eddy read loans --from '2020-09-13 21:27'
TZ=Asia/Seoul eddy read loans --where 'timestamp > timestamp("2020-09-13T21:27:00")'

## read from a pasted time, and search a compact field
start_filled
TZ=Asia/Seoul eddy read loans --from '2020-09-13 21:27:00,000' --format json | jq .offset
TZ=Asia/Seoul eddy read loans --from '2020. 9. 13. 오후 9:27:00' --format json | jq .offset
eddy read loans --from '2020-09-13T21:27+09:00[Asia/Seoul]' --format json | jq .offset
eddy read loans --from 'Sun Sep 13 21:27:00 KST 2020' --format json | jq .offset
eddy read loans --from may-orders-2026
echo '{"state": "SENT"}' | eddy publish loans; eddy read loans --search '"state":"SENT"' --format json | jq .offset
