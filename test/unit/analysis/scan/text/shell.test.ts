/**
 * Tests topic names in scripts. A name counts only in a command that runs, not in a message that mentions
 * one.
 */
import { itFinds } from './markedNames.ts';

describe('topic names in scripts', () => {
  itFinds([
    [
      'in commands, however they are run',
      'setup.sh',
      `if ! kafka-topics --describe --topic «a1»; then kcat -t «a2»; fi
for topic in «a3» «a4»; do kafka-topics --create --topic $topic; done
retry 5 docker exec kafka kafka-topics --create --topic «a5»
(cd /opt && kafka-topics --create --topic «a6»)
found=$(kafka-topics --describe --topic «a7»)
"$HOME"/bin/kafka-topics.sh --create --topic «a8»
echo hello | kcat -P -t «a9»
ssh host "kafka-topics --create --topic «a10»"
run_logged kafka-topics --create --topic «a11»
KAFKA_OPTS=x sudo -u kafka kafka-topics --create --topic «a12»`,
    ],
    [
      'through variables, also in a script that another shell runs',
      'setup.sh',
      `LETTERS="«a1»"
docker compose exec kafka bash -c "
  kafka-topics --create --topic \${LETTERS}
"
found=$(kafka-topics --describe --topic $PARCELS)
PARCELS=«a2»
declare -A sizes=( ["«a3»"]=3 [«a4»]=6 )
for name in "\${!sizes[@]}"; do kafka-topics --create --topic "$name"; done
for entry in «a5»:3 «a6»:6; do
  name="\${entry%%:*}"
  kafka-topics --create --topic "$name"
done
IFS=: read -r topic size <<< "«a7»:3"
kafka-topics --create --topic "$topic" --partitions "$size"
kafka-topics --create --topic "\${PREFIX}b1"`,
    ],
    [
      'in a Makefile, with its own variable syntax',
      'Makefile',
      `PARCELS := «a1»
topics:
	for topic in «a2» «a3»; do \\
	  docker exec kafka kafka-topics --create --topic "$$topic"; \\
	done
	$(COMPOSE) exec kafka bash -c "kafka-topics --create --topic $(PARCELS)"`,
    ],
    [
      'but not in messages, searches or package installations',
      'tools.sh',
      `echo "Creating a topic with kafka-topics --create --topic for you"
echo use kcat -t to read a topic
printf "kcat -t my topic\\n"
log_info "kafka-topics --topic b1"
kafka-topics --list || { echo "kafka-topics --topic b2 has failed"; exit 1; }
apt-get install kcat -t bookworm
brew install kcat -t b3
grep kaf consume b4
command -v kcat || die "install kcat -t first, it reads a topic"`,
    ],
    [
      'in a heredoc that writes a script, but not in help text',
      'tools.sh',
      `usage() {
  cat <<END
  tools.sh create   kafka-topics.sh --create --topic orders
END
}
cat <<END > setup.sh
kafka-topics.sh --create --topic «a1»
END`,
    ],
    [
      'in the files that a script writes, and in resources that it passes to commands',
      'setup.sh',
      `cat > pipeline.conf << 'END'
input { kafka { topics => ["«a1»"] } }
END
cat <<END | tee vector.toml
[sources.in]
type = "kafka"
topics = ["«a2»"]
END
kubectl apply -f - <<END
kind: ConfigMap
data:
  KAFKA_TOPIC: «a3»
END
curl -X PUT connect:8083/connectors/a/config -d '{"connector.class": "FileStreamSink", "topics": "«a4»"}'
curl forum/topics -d '{"topic": "b1"}'`,
    ],
    [
      'in statements that it runs',
      'setup.sh',
      `ksql --execute "CREATE STREAM a (x INT) WITH (KAFKA_TOPIC='«a1»', VALUE_FORMAT='JSON');"
cat > job.sql <<END
-- 'topic' = 'b1'
CREATE TABLE b (x INT) WITH ('connector' = 'kafka', 'topic' = '«a2»');
END
psql -c "CREATE TABLE kafka (topic text default 'b2')"; perl -e "print 'b3'"`,
    ],
    [
      'in REST Proxy URLs',
      'send.sh',
      `curl -H "Content-Type: application/vnd.kafka.json.v2+json" -d '{}' "http://localhost:8082/topics/«a1»"
curl -X POST http://localhost:8082/v3/clusters/x/topics/«a2»/records -d '{}'
curl http://forum/topics/b1`,
    ],
    [
      'in AWS CLI commands',
      'create.sh',
      'aws kafka create-topic --cluster-arn x --topic-name «a1»\naws sns create-topic --topic-name b1',
    ],
    [
      'in the options of programs',
      'start.sh',
      `./jaeger-ingester --kafka.consumer.topic=«a1» --kafka.consumer.group-id=b1
java -Dkafka.topic=«a2» -jar app.jar --spring.kafka.template.default-topic=«a3» --mqtt.topic=b2
helm upgrade app --set app.kafka.topic=«a4» --set app.topic=b3`,
    ],
    [
      'in a Dockerfile, including its health check',
      'Dockerfile',
      'FROM kafka AS kafka-topics\nHEALTHCHECK --interval=5s CMD kafka-topics --describe --topic «a1»\nRUN echo "kcat -t b1"',
    ],
    [
      'in a Jenkins pipeline',
      'ci/Jenkinsfile',
      `stage('letters') {
  steps {
    echo 'kafka-topics.sh --create --topic b1'
    sh 'kafka-topics.sh --create --topic «a1»'
    sh """
      kafka-topics.sh --create --topic «a2»
    """
  }
}`,
    ],
    [
      'in YAML, but not in the name of a step or in a description',
      'ci.yaml',
      `description: kcat -t b1
steps:
  - name: rpk topic create b2
    run: rpk topic create «a1»
  - args: ["--kafka.producer.topic=«a2»"]`,
    ],
  ]);
});
