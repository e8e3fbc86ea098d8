from kafka import KafkaConsumer, KafkaProducer

consumer = KafkaConsumer("library.loan.event.created.v1", group_id="desk")
producer = KafkaProducer()
producer.send("Overdue_Fees")
