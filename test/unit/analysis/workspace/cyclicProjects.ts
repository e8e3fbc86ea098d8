/**
 * Writes projects whose modules refer to each other in cycles. Each module has a constant that is one of two
 * other modules' constants, a function that calls two others for its result, and a wrapper that passes its
 * parameter to another wrapper.
 */

/** The two modules that a module refers to. */
export type Links = readonly [first: number, second: number];

interface Module {
  readonly id: number;
  readonly a: number;
  readonly b: number;
  /** The distinct other modules that this module refers to. */
  readonly imported: readonly number[];
}

/** The topic that module 0 passes as a literal to the client call. A scan must always find it. */
export const plantedTopic = 'planted';

const plantedCall = ({ id }: Module, send: (topic: string) => string): string =>
  id === 0 ? send(`"${plantedTopic}"`) : '';
const importLines = ({ imported }: Module, line: (id: number) => string): string =>
  imported.map(line).join('\n');

const templates: Readonly<Record<string, (module: Module) => readonly [path: string, text: string]>> = {
  Java: (m) => [
    `M${m.id}.java`,
    `import org.apache.kafka.clients.producer.ProducerRecord;
class M${m.id} {
  static final String T = flag ? M${m.a}.T : M${m.b}.T;
  static String name(String s) { return flag ? M${m.a}.name(s + "a") : M${m.b}.name(s); }
  static void wrap(String topic) { M${m.a}.wrap(topic); new ProducerRecord<>(topic, ""); }
  void run() { M${m.b}.wrap(T); M${m.a}.wrap(name("x")); ${plantedCall(m, (topic) => `wrap(${topic});`)} }
}`,
  ],
  Kotlin: (m) => [
    `M${m.id}.kt`,
    `import org.apache.kafka.clients.producer.ProducerRecord
object M${m.id} {
  val T: String = if (flag) M${m.a}.T else M${m.b}.T
  fun name(s: String): String = if (flag) M${m.a}.name(s + "a") else M${m.b}.name(s)
  fun wrap(topic: String) { M${m.a}.wrap(topic); ProducerRecord(topic, "") }
  fun run() { M${m.b}.wrap(T); M${m.a}.wrap(name("x")); ${plantedCall(m, (topic) => `wrap(${topic})`)} }
}`,
  ],
  Scala: (m) => [
    `M${m.id}.scala`,
    `import org.apache.kafka.clients.producer.ProducerRecord
object M${m.id} {
  val T: String = if (flag) M${m.a}.T else M${m.b}.T
  def name(s: String): String = if (flag) M${m.a}.name(s + "a") else M${m.b}.name(s)
  def wrap(topic: String): Unit = { M${m.a}.wrap(topic); new ProducerRecord(topic, "") }
  def run(): Unit = { M${m.b}.wrap(T); M${m.a}.wrap(name("x")); ${plantedCall(m, (topic) => `wrap(${topic})`)} }
}`,
  ],
  'C#': (m) => [
    `M${m.id}.cs`,
    `using Confluent.Kafka;
class M${m.id} {
  public static string T = flag ? M${m.a}.T : M${m.b}.T;
  public static string Name(string s) => flag ? M${m.a}.Name(s + "a") : M${m.b}.Name(s);
  public static void Wrap(string topic) { M${m.a}.Wrap(topic); producer.Produce(topic, null); }
  void Run() { M${m.b}.Wrap(T); M${m.a}.Wrap(Name("x")); ${plantedCall(m, (topic) => `Wrap(${topic});`)} }
}`,
  ],
  TypeScript: (m) => [
    `m${m.id}.ts`,
    `import { Kafka } from 'kafkajs';
${importLines(m, (id) => `import { T${id}, name${id}, wrap${id} } from './m${id}';`)}
export const T${m.id} = flag ? T${m.a} : T${m.b};
export function name${m.id}(s) { return flag ? name${m.a}(s + 'a') : name${m.b}(s); }
export function wrap${m.id}(topic) { wrap${m.a}(topic); producer.send({ topic, messages: [] }); }
wrap${m.b}(T${m.id}); wrap${m.a}(name${m.id}('x')); ${plantedCall(m, (topic) => `wrap0(${topic});`)}`,
  ],
  Python: (m) => [
    `m${m.id}.py`,
    `from kafka import KafkaProducer
${importLines(m, (id) => `from m${id} import T${id}, name${id}, wrap${id}`)}
T${m.id} = T${m.a} if flag else T${m.b}
def name${m.id}(s):
    return name${m.a}(s + "a") if flag else name${m.b}(s)
def wrap${m.id}(topic):
    wrap${m.a}(topic)
    KafkaProducer().send(topic)
wrap${m.b}(T${m.id})
wrap${m.a}(name${m.id}("x"))
${plantedCall(m, (topic) => `wrap0(${topic})`)}`,
  ],
  Go: (m) => [
    `m${m.id}.go`,
    `package shop
import "github.com/segmentio/kafka-go"
var T${m.id} = T${m.a} + T${m.b}
func name${m.id}(s string) string { if flag { return name${m.a}(s + "a") }; return name${m.b}(s) }
func wrap${m.id}(topic string) { wrap${m.a}(topic); send(kafka.Message{Topic: topic}) }
func run${m.id}() { wrap${m.b}(T${m.id}); wrap${m.a}(name${m.id}("x")); ${plantedCall(m, (topic) => `wrap0(${topic})`)} }
`,
  ],
  Rust: (m) => [
    `src/m${m.id}.rs`,
    `use rdkafka::producer::FutureRecord;
${importLines(m, (id) => `use crate::m${id}::{T${id}, name${id}, wrap${id}};`)}
pub const T${m.id}: &str = if FLAG { T${m.a} } else { T${m.b} };
pub fn name${m.id}(s: &str) -> &str { if FLAG { name${m.a}(s) } else { name${m.b}(s) } }
pub fn wrap${m.id}(topic: &str) { wrap${m.a}(topic); FutureRecord::to(topic); }
fn run() { wrap${m.b}(T${m.id}); wrap${m.a}(name${m.id}("x")); ${plantedCall(m, (topic) => `wrap0(${topic});`)} }`,
  ],
  PHP: (m) => [
    `M${m.id}.php`,
    `<?php
use RdKafka\\Producer;
class M${m.id} {
  const T = FLAG ? M${m.a}::T : M${m.b}::T;
  static function name($s) { return FLAG ? M${m.a}::name($s . "a") : M${m.b}::name($s); }
  static function wrap($topic) { M${m.a}::wrap($topic); (new Producer())->newTopic($topic); }
  function run() { M${m.b}::wrap(self::T); M${m.a}::wrap(self::name("x")); ${plantedCall(m, (topic) => `self::wrap(${topic});`)} }
}`,
  ],
  Ruby: (m) => [
    `m${m.id}.rb`,
    `require 'kafka'
class M${m.id}
  T = FLAG ? M${m.a}::T : M${m.b}::T
  def self.name(s)
    FLAG ? M${m.a}.name(s + "a") : M${m.b}.name(s)
  end
  def self.wrap(topic)
    M${m.a}.wrap(topic)
    Kafka.new.deliver_message("", topic: topic)
  end
  M${m.b}.wrap(T)
  M${m.a}.wrap(name("x"))
  ${plantedCall(m, (topic) => `wrap(${topic})`)}
end`,
  ],
};

export const languages = Object.keys(templates);

/** The project has one module for each item of `links`. The numbers in a link are taken modulo that count. */
export function cyclicProject(language: string, links: readonly Links[]): Readonly<Record<string, string>> {
  const modules = links.map(([first, second], id): Module => {
    const [a, b] = [first % links.length, second % links.length];
    return { id, a, b, imported: [...new Set([a, b])].filter((other) => other !== id) };
  });
  return Object.fromEntries(
    modules.flatMap((module) => (templates[language] ? [templates[language](module)] : [])),
  );
}
