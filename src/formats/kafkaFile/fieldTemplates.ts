/** The templates that give a field a plausible value for its name. */

interface FieldTemplate {
  /** JSON text with template calls. */
  readonly template: string;
  /** A typical result, with which the caller can check whether the field's type accepts the template. */
  readonly sample: string;
}

/**
 * The templates to suggest, by field name. A template is only used if the schema accepts its sample value,
 * because `country` may be an enum and `id` may be a number. The first accepted template wins. Addresses
 * use reserved domains, because a consumer may send mail or requests to them.
 */
const suggestions: readonly (readonly [names: RegExp, template: string, sample: string])[] = [
  [/(^|_)(uu)?id$/, '"{{string.uuid}}"', '"5f0c1c0e-8a4b-4c1d-9e2f-3a6b7c8d9e0f"'],
  [/(^|_)id$/, '{{number.int({"min":1,"max":100000})}}', '100000'],
  [/(^|_)e_?mail(_address)?$/, '"{{internet.exampleEmail}}"', '"mina.kim@example.com"'],
  [/first_name$/, '"{{person.firstName}}"', '"Mi-na"'],
  [/(last_|sur)name$/, '"{{person.lastName}}"', '"Kim Lee"'],
  [/^(product|item)(_name)?$/, '"{{commerce.productName}}"', '"Small Steel Chair"'],
  [/^(customer|(customer_|full_|display_)?name)$/, '"{{person.fullName}}"', '"Dr. Mina Kim"'],
  [/phone/, '"{{phone.number}}"', '"(555) 010-0199"'],
  [/(^|_)city$/, '"{{location.city}}"', '"Port Mina"'],
  [/(^|_)country$/, '"{{location.country}}"', '"New Zealand"'],
  [/(^|_)(url|uri|link)$/, '"https://example.com/"', '"https://example.com/"'],
  [/(^|_)(at|time|timestamp|date)$/, '"{{$date.iso}}"', '"2026-11-02T10:00:00.123Z"'],
  [/(^|_)(at|time|timestamp)$/, '{{$timestamp}}', '1790000000000'],
  [/(^|_)(amount|price|total|cost|balance)$/, '{{number.int({"min":1,"max":999})}}', '999'],
  [/(^|_)(count|quantity|qty)$/, '{{number.int({"min":1,"max":9})}}', '9'],
  [/(^|_)(amount|price|total|cost|balance)$/, '"19.99"', '"19.99"'],
  [/(^|_)currency(_code)?$/, '"USD"', '"USD"'],
  [/(^|_)country_code$/, '"US"', '"US"'],
  [/(^|_)user_?name$/, '"{{internet.username}}"', '"Mina_Kim.42"'],
  [/(^|_)ip(_address)?$/, '"192.0.2.1"', '"192.0.2.1"'],
  [/(^|_)(street|address)$/, '"{{location.streetAddress}}"', '"12 Harbour Road"'],
  [/(^|_)(zip|zip_code|postal_code)$/, '"{{string.numeric(5)}}"', '"04524"'],
  [/(^|_)(sku|number|reference)$/, '"{{string.numeric(8)}}"', '"40213377"'],
];

/** Returns the templates for a field name, best first. */
export function findFieldTemplates(name: string): readonly FieldTemplate[] {
  const snakeCaseName = toSnakeCase(name);
  return suggestions.flatMap(([names, template, sample]) =>
    names.test(snakeCaseName) ? { template, sample } : [],
  );
}

export function toSnakeCase(name: string): string {
  return name.replace(/(?<=[a-z\d])(?=[A-Z])|[-. ]/g, '_').toLowerCase();
}
