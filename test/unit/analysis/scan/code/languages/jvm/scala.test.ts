/**
 * Tests topic names in Scala: each library, each way to express a name, and strings that only resemble one.
 */
import assert from 'node:assert/strict';
import { findNamesInFile } from '../../../../../../../src/analysis/workspace/analysis/findNamesInFile.ts';
import { installedGrammars } from '../../../../workspace/analysis/installedGrammars.ts';

async function findNames(text: string): Promise<readonly string[]> {
  const { names } = await findNamesInFile(installedGrammars, {
    path: 'Main.scala',
    text,
    topicProperties: new Set(),
  });
  for (const { name, start, end } of names)
    if (!name.includes('-put-together')) assert.equal(text.slice(start, end), name);
  return names.map(({ name }) => name);
}

const producer = `import org.apache.kafka.clients.producer.{KafkaProducer, ProducerRecord}
object Main extends App {
  val producer = new KafkaProducer[String, String](properties)
`;
const send = (topic: string) => `  producer.send(new ProducerRecord(${topic}, "key", "value"))\n`;

const programs: Readonly<Record<string, readonly [text: string, names: readonly string[]]>> = {
  "Kafka's own clients": [
    `package demo.post
import java.util.{Arrays, Collections, Properties}
import org.apache.kafka.clients.consumer.KafkaConsumer
import org.apache.kafka.clients.admin.{AdminClient, NewTopic}
import org.apache.kafka.common.TopicPartition
import scala.jdk.CollectionConverters._

class Reader(settings: Properties) {
  private val consumer = new KafkaConsumer[String, String](settings)
  consumer.subscribe(Collections.singletonList("letters"))
  consumer.subscribe(List("parcels", "stamps").asJava)
  consumer.assign(Arrays.asList(new TopicPartition("returns", 0)))
  AdminClient.create(settings).createTopics(Set(new NewTopic("postcards", 3, 1.toShort)).asJava)
}
`,
    ['letters', 'parcels', 'stamps', 'returns', 'postcards'],
  ],
  'Kafka Streams': [
    `import org.apache.kafka.streams.scala.ImplicitConversions._
import org.apache.kafka.streams.scala.StreamsBuilder
import org.apache.kafka.streams.kstream.{Consumed, Materialized}

object Words {
  val builder = new StreamsBuilder
  val lines = builder.stream[String, String]("lines")
  val names = builder.table("names")(Consumed.\`with\`)
  lines
    .flatMapValues(_.toLowerCase.split("\\\\W+"))
    .groupBy((_, word) => word)
    .count()(Materialized.as("counts-store"))
    .toStream
    .to("word-counts")
}
`,
    ['lines', 'names', 'word-counts'],
  ],
  'Pekko and Akka streams': [
    `import org.apache.pekko.kafka.scaladsl.{Consumer, Producer}
import org.apache.pekko.kafka.{ConsumerSettings, ProducerMessage, Subscriptions}
import org.apache.kafka.clients.producer.ProducerRecord

object Copy {
  Consumer
    .committableSource(consumerSettings, Subscriptions.topics("source-a", "source-b"))
    .map { msg =>
      ProducerMessage.single(new ProducerRecord[String, String]("target", msg.record.value), msg.committableOffset)
    }
    .runWith(Producer.committableSink(producerSettings, committerSettings))
  Consumer.plainSource(settings, Subscriptions.assignment(new TopicPartition("assigned", 0)))
}
`,
    ['source-a', 'source-b', 'target', 'assigned'],
  ],
  Spark: [
    `import org.apache.spark.sql.SparkSession
import org.apache.spark.streaming.kafka010.ConsumerStrategies.Subscribe
import org.apache.spark.streaming.kafka010.{KafkaUtils, LocationStrategies, OffsetRange}

object Job {
  val spark = SparkSession.builder.appName("clicks-job").getOrCreate()
  val clicks = spark.readStream
    .format("kafka")
    .option("kafka.bootstrap.servers", "localhost:9092")
    .option("subscribe", "clicks,views")
    .load()
  clicks.writeStream.format("kafka").option("topic", "sessions").start()
  val topics = Array("orders", "payments")
  KafkaUtils.createDirectStream[String, String](
    context, LocationStrategies.PreferConsistent, Subscribe[String, String](topics, parameters))
  OffsetRange("replayed", 0, 0, 100)
}
`,
    ['clicks', 'views', 'sessions', 'orders', 'payments', 'replayed'],
  ],
  'fs2-kafka': [
    `import cats.effect.{IO, IOApp}
import fs2.kafka._

object Main extends IOApp.Simple {
  val run: IO[Unit] =
    KafkaConsumer.stream(consumerSettings)
      .subscribeTo("letters", "parcels")
      .records
      .mapAsync(25) { committable =>
        IO(ProducerRecords.one(ProducerRecord("answers", committable.record.key, committable.record.value)))
      }
      .through(KafkaProducer.pipe(producerSettings))
      .compile.drain
}
`,
    ['letters', 'parcels', 'answers'],
  ],
  'zio-kafka': [
    `import zio._
import zio.kafka.consumer.{Consumer, Subscription}
import zio.kafka.producer.Producer
import zio.kafka.serde.Serde

object Main extends ZIOAppDefault {
  val writing = Producer.produce[Any, Long, String](
    topic = "numbers", key = 1L, value = "one", keySerializer = Serde.long, valueSerializer = Serde.string)
  val more = Producer.produceAsync("more-numbers", 2L, "two", Serde.long, Serde.string)
  val reading = Consumer.plainStream(Subscription.topics("numbers-in", "letters-in"), Serde.long, Serde.string)
}
`,
    ['numbers', 'more-numbers', 'numbers-in', 'letters-in'],
  ],
  'embedded Kafka in a test': [
    `import io.github.embeddedkafka.EmbeddedKafka

class PostSpec extends AnyWordSpec with EmbeddedKafka {
  "the post" should {
    "arrive" in withRunningKafka {
      publishStringMessageToKafka("letters", "hello")
      consumeFirstStringMessageFrom("answers") shouldBe "hello"
    }
  }
}
`,
    ['letters', 'answers'],
  ],
  'constants of an object, an enum, and case objects': [
    `${producer}${send('Topics.Letters')}${send('Topic.Parcels.name')}${send('Stamps.name')}}
object Topics { final val Letters = "letters"; val GroupId = "post" }
enum Topic(val name: String):
  case Parcels extends Topic("parcels")
  case Returns extends Topic("returns")
sealed abstract class Kind(val name: String)
case object Stamps extends Kind("stamps")
`,
    ['letters', 'parcels', 'returns', 'stamps'],
  ],
  'parameters, defaults, settings and interpolated names': [
    `${producer}  def publish(topic: String = "fallback") = producer.send(new ProducerRecord(topic, "value"))
  publish("given")
  case class Settings(topic: String = "of-settings")
  def run(settings: Settings) = producer.send(new ProducerRecord(settings.topic, "value"))
${send('sys.env.getOrElse("TOPIC", "of-environment")')}${send('Option(System.getenv("TOPIC")).getOrElse("of-option")')}  val region = "eu"
${send('s"letters-$region-put-together"')}${send('if (isNew) "created" else "changed"')}}
`,
    [
      'fallback',
      'given',
      'of-settings',
      'of-environment',
      'of-option',
      'letters-eu-put-together',
      'created',
      'changed',
    ],
  ],
  'lists, maps and loops': [
    `${producer}  List("a1", "a2").foreach { topic =>
    println(topic)
  ${send('topic')}  }
  for (topic <- Seq("b1", "b2")) ${send('topic').trim()}
  for { (topic, count) <- Map("c1" -> 1, "c2" -> 2) } yield ${send('topic').trim()}
  Map("d1" -> 1).foreach { case (topic, _) => ${send('topic').trim()} }
  Vector("e1").map(topic => new ProducerRecord(topic, "value"))
  kind match { case "x" => ${send('"f1"').trim()}; case other => ${send('"f2"').trim()} }
}
`,
    ['a1', 'a2', 'b1', 'b2', 'c1', 'c2', 'd1', 'e1', 'f1', 'f2'],
  ],
  'abstract members, map lookups, and an Enumeration': [
    `${producer}${send('topics("a")')}${send('name')}${send('Topics.Stamps.toString')}  val topics = Map("a" -> "letters")
  def name: String
}
object Other extends Main { override val name = "parcels" }
object Topics extends Enumeration { val Stamps = Value("stamps") }
`,
    ['letters', 'parcels', 'stamps'],
  ],
  'Scala 3 without braces': [
    `import org.apache.kafka.clients.producer.*

object Main:
  val producer = KafkaProducer[String, String](properties)
  def publish(topic: String): Unit =
    producer.send(ProducerRecord(topic, "value"))
  @main def run(): Unit =
    publish("letters")
    List("parcels").foreach: topic =>
      publish(topic)
end Main
`,
    ['letters', 'parcels'],
  ],
};

const noNames: Readonly<Record<string, string>> = {
  'another broker': `import com.rabbitmq.client.ConnectionFactory
// unlike kafka
object Main { channel.basicPublish("exchange", "letters", null, body); producer.send("letters", "value") }
`,
  'Akka without Kafka': `import akka.actor.ActorSystem
import akka.stream.scaladsl.Source
// kafka is elsewhere
object Main { Source(List("a")).to("b"); system.eventStream.subscribe(self, "letters") }
`,
  'keys, values, groups and settings': `${producer}  producer.send(new ProducerRecord(topicOf(order), "a-key", "a-value"))
  properties.put("group.id", "readers")
  println("letters")
}
`,
  'a name that is only known at runtime': `${producer}${send('s"letters-$region"')}${send('config.getString("kafka.topic")')}${send('args(0)')}}
`,
  'a string that a method transforms': `${producer}  val name = "Letters"\n${send('name.toLowerCase')}}\n`,
  'collections and options of a stream': `import org.apache.kafka.streams.scala.StreamsBuilder
object Main { val parts = Source.single("letter").to(Sink.ignore); names.to(List); (1 to 3).toList; text.split("letters") }
`,
  'a named argument, which is not a variable': `${producer}  log(topic = "not-this")
${send('topic')}}
`,
};

describe('topic names in Scala', () => {
  for (const [title, [text, names]] of Object.entries(programs)) {
    it(title, async () => assert.deepEqual(await findNames(text), names));
  }
  for (const [title, text] of Object.entries(noNames)) {
    it(`finds no name in: ${title}`, async () => assert.deepEqual(await findNames(text), []));
  }

  it('handles source text that is truncated at any position', async () => {
    const [text] = programs['lists, maps and loops'] ?? [''];
    for (let length = 0; length <= text.length; length += 7) await findNames(text.slice(0, length));
  });
});
