/** Tests topic names in Terraform. A name counts only if the file contains it as a complete literal. */
import { itFinds } from './markedNames.ts';

const topics = (...names: readonly string[]): string =>
  names.map((name, index) => `resource "kafka_topic" "t${index}" {\n  name = ${name}\n}\n`).join('');

describe('topic names in Terraform', () => {
  itFinds([
    [
      'in literals, conditionals and functions that return an argument',
      'main.tf',
      topics(
        '"«a1»"',
        'var.stage == "prod" ? "«a2»" : "«a3»"',
        'coalesce(var.name, "«a4»")',
        'try(var.names["b1"], "«a5»")',
      ),
    ],
    [
      'but not parts of names',
      'main.tf',
      `locals { prefix = "shop" }\n${topics(
        // biome-ignore-start lint/suspicious/noTemplateCurlyInString: Terraform interpolation
        '"${var.stage}-b1"',
        '"${local.prefix}.b2"',
        // biome-ignore-end lint/suspicious/noTemplateCurlyInString: Terraform interpolation
        'format("%s-b3", var.stage)',
        'join("-", [var.stage, "b4"])',
        'lower("B5")',
        'replace(var.name, "_", "-")',
        'lookup(var.names, "b6", "b7")',
        'var.names["b8"]',
        'local.prefix == "b9" ? var.a : var.b',
      )}`,
    ],
    [
      'through locals and variable defaults, but only the referenced ones',
      'main.tf',
      `locals {
  names = { letters = "«a1»", parcels = "«a2»", stamps = "b1" }
  list  = ["«a3»", "«a4»"]
}
variable "audit" { default = "«a5»" }
${topics('local.names.letters', 'local.names["parcels"]', 'local.list[count.index]', 'var.audit')}`,
    ],
    [
      'in the keys and values of for_each, on one line or several',
      'main.tf',
      `locals {
  many = {
    "«a1»" = { partitions = 3 }
    «a2» = { partitions = 6 }
  }
  specs = [{ name = "«a3»", partitions = 3 }, { name = "«a4»" }]
}
resource "kafka_topic" "one" {
  for_each = { "«a5»" = 3, "«a6»" = 6 }
  name     = each.key
}
resource "kafka_topic" "many" {
  for_each = local.many
  name     = each.key
}
resource "kafka_topic" "made" {
  for_each = { for spec in local.specs : spec.name => spec }
  name     = each.value.name
}
resource "kafka_topic" "set" {
  for_each = toset(concat(["«a7»"], ["«a8»"]))
  name     = each.value
}
resource "kafka_topic" "part" {
  for_each = toset(["b1", "b2"])
  name     = "shop.\${each.value}"
}`,
    ],
    [
      'despite circular locals',
      'main.tf',
      `locals {\n  a = local.b\n  b = local.a\n}\n${topics('local.a', '"«a1»"')}`,
    ],
    [
      'in Amazon EventBridge Pipes',
      'main.tf',
      `resource "aws_pipes_pipe" "a" {
  source_parameters {
    managed_streaming_kafka_parameters {
      topic_name = "«a1»"
    }
  }
}`,
    ],
    [
      'in the inputs of a Kafka module',
      'main.tf',
      `module "topics" {
  source       = "./kafka-topics"
  kafka_topics = ["«a1»"]
  topics       = [{ name = "«a2»", partitions = 3 }]
}
module "alarms" {
  source = "./sns"
  topics = ["b1"]
}`,
    ],
  ]);
});
