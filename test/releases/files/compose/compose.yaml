services:
  kafka:
    image: apache/kafka:3.9.0
    ports: ["19092:19092"]
    environment:
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: HOST://:19092,INNER://:29092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:19092,INNER://kafka:29092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: HOST:PLAINTEXT,INNER:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_NUM_PARTITIONS: 2
  topics:
    image: apache/kafka:3.9.0
    command: /opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:29092 --create --topic loans --partitions 4
  desk:
    image: example/desk
    environment:
      KAFKA_BOOTSTRAP_SERVERS: kafka:29092
