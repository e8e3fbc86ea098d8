/** The JSON form of Java and Kotlin classes. */
import assert from 'node:assert/strict';
import { scanPayloads } from '../scanPayloads.ts';
import { java, kotlin, listener, scanShapes } from './jvmProject.ts';

const kotlinListener = 'class Orders {\n@KafkaListener(topics = ["orders"])\nfun on(order: Order) {}\n}';

async function readJava(...declarations: string[]): Promise<string | undefined> {
  const shapes = await scanShapes(java(listener('Order order'), ...declarations));
  return shapes.join(', ').replace(/^Order /, '');
}

async function readKotlin(code: string): Promise<string | undefined> {
  const shapes = await scanShapes({ ...kotlin('Orders', kotlinListener), ...kotlin('Model', code) });
  return shapes.join(', ').replace(/^Order /, '');
}

describe('the payload of a Java class', () => {
  it('has the components of a record, with nested types, collections and enums', async () => {
    assert.equal(
      await readJava(
        `record Order(UUID id, Instant at, LocalDateTime local, List<Item> items, Map<String, BigDecimal> fees,
          Optional<State> state, byte[] image, int[] codes) { record Item(long count, boolean gift) {} }`,
        'enum State { NEW, PAID }',
      ),
      '{id: uuid, at: date-time, local: local-date-time, items: [{count: integer, gift: boolean}], ' +
        'fees: {*: number}, state: NEW|PAID, image: byte, codes: [integer]}',
    );
  });

  it('names the properties after the accessors that Lombok generates', async () => {
    const fields = 'static int count; private boolean isPaid; private Boolean isGift; private String eTag;';
    assert.equal(
      await readJava(`@Data class Order { ${fields} }`),
      '{paid: boolean, isGift: boolean, etag: string}',
    );
    assert.equal(
      await readJava(`@Value @Builder @Jacksonized class Order { ${fields} }`),
      '{isPaid: boolean, isGift: boolean, eTag: string}',
    );
  });

  it('has only the members that Jackson sees in a plain class', async () => {
    assert.equal(
      await readJava(`class Order { public int open; private int hidden; private String id; private String text;
        @JsonCreator Order(@JsonProperty(value = "order_id", required = true) String id) {}
        void setNote(String note) {} int getTotal() { return 1; } }`),
      '{open: integer, order_id!: string, note: string}',
    );
  });

  it("has the parameters of Lombok's constructor", async () => {
    assert.equal(
      await readJava('@AllArgsConstructor class Order { private Currency currency; }'),
      '{currency: EUR|string}',
    );
  });

  it('inherits fields, and binds type arguments through the parents', async () => {
    assert.equal(
      await readJava(
        '@Data class Order extends Event<Page<String>> { final String kind = "order"; }',
        '@Data abstract class Event<B> implements Serializable { B body; }',
        'record Page<I>(List<? extends I> items) {}',
      ),
      '{body: {items: [string]}, kind: order}',
    );
  });

  it("honours Jackson's annotations", async () => {
    assert.equal(
      await readJava(
        `@Data @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class) @JsonIgnoreProperties({"old"})
        class Order extends Base { static final String DAY = "dd.MM." + "yyyy"; int old; @JsonIgnore int secret;
          @JsonProperty("ID") int orderId; @JsonFormat(pattern = DAY) LocalDate dueDay; String shopURLPath;
          @JsonProperty(access = Access.READ_ONLY) int total; @JsonUnwrapped Place place; }`,
        '@Data class Base { long createdBy; }',
        'record Place(String city) {}',
      ),
      '{city: string, created_by: integer, ID: integer, due_day: dd.MM.yyyy, shop_urlpath: string}',
    );
  });

  it('uses the JSON values of enums and wrappers', async () => {
    assert.equal(
      await readJava(
        'record Order(Size size, State state, Sku sku) {}',
        `enum Size { SMALL(1, "s"), LARGE(2, "l"); final int rank; final String code;
          Size(int rank, String code) {} @JsonValue String code() { return code; } }`,
        'enum State { @JsonProperty("new") NEW, PAID }',
        'record Sku(@JsonValue UUID value) {}',
      ),
      '{size: s|l, state: new|PAID, sku: uuid}',
    );
  });

  it('has one type per subtype of @JsonTypeInfo, each with its discriminator', async () => {
    const subtypes = [
      'record Placed(int total) implements Order {}',
      '@JsonTypeName("gone") record Lost() implements Order {}',
    ];
    assert.equal(
      await readJava(
        `@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
        @JsonSubTypes({@JsonSubTypes.Type(value = Placed.class, name = "placed"), @Type(Lost.class)}) interface Order {}`,
        ...subtypes,
      ),
      'Placed {kind!: placed, total: integer}, Lost {kind!: gone}',
    );
    assert.equal(
      await readJava(
        '@JsonTypeInfo(use = Id.CLASS) interface Base {}',
        'record Order(int total) implements Base {}',
      ),
      '{@class!: shop.Order, total: integer}',
    );
  });

  it('converts validation annotations', async () => {
    const [payload] = await scanPayloads(
      java(
        listener('Order order'),
        `record Order(@Min(5) @Max(9L) int count, @NotBlank @Pattern(regexp = "\\\\d+") String code,
          @Size(min = 2) List<String> tags, @Email @JsonAlias("mail") String to) {}`,
      ),
    );
    assert.deepEqual(payload?.value?.properties, {
      count: { type: 'integer', minimum: 5, maximum: 9 },
      code: { type: 'string', minLength: 1, pattern: '\\d+' },
      tags: { type: 'array', items: { type: 'string' }, minItems: 2 },
      to: { type: 'string', format: 'email', 'x-aliases': ['mail'] },
    });
    assert.deepEqual(payload.value.required, ['code']);
  });

  it('follows imports, and reports a type outside the workspace instead of using a namesake', async () => {
    const [payload] = await scanPayloads({
      ...java(
        listener('Order order'),
        'import lib.Money; import other.*; record Order(Money price, Item item) {}',
        'record Money(int cents) {}',
      ),
      'other/src/main/java/other/Item.java': 'package other; public record Item(String sku) {}',
    });
    assert.deepEqual(payload?.gaps, [{ field: 'price', typeName: 'Money', reason: 'external' }]);
    assert.deepEqual(payload.value?.properties?.item?.properties, { sku: { type: 'string' } });
    assert.deepEqual(payload.declaration, { path: 'src/main/java/shop/Order.java', line: 1 });
  });

  it('ends at cycles of fields, parents and constants', async () => {
    assert.equal(
      await readJava(
        '@Data class Order extends Base { static String A = B + B, B = A + A; @JsonProperty(A) Order next; }',
        'class Base extends Order {}',
      ),
      '{next: ?}',
    );
  });
});

describe('the payload of a Kotlin class', () => {
  it('requires the parameters that are not nullable and have no default', async () => {
    assert.equal(
      await readKotlin(`
        typealias Tags = Set<String>
        @JvmInline
        value class Id(val value: UUID)
        data class Order(val id: Id, val note: String?, val tags: Tags = setOf(), val isPaid: Boolean) {
          var retries = 0
          val label: String get() = "order"
          companion object {
            val empty: Int = 0
          }
        }`),
      '{id!: uuid, note: string, tags: [string], isPaid: boolean, retries: integer}',
    );
  });

  it('honours annotations with and without a use-site target', async () => {
    assert.equal(
      await readKotlin(`
        @JsonNaming(PropertyNamingStrategies.KebabCaseStrategy::class)
        data class Order(@field:JsonProperty("ID") val id: Int, @get:JsonIgnore val secret: Int, val orderState: State?)
        enum class State(@JsonValue val code: String) {
          NEW("n"), PAID("p")
        }`),
      '{ID: integer, order-state: n|p}',
    );
  });

  it('has the subtypes of a sealed class', async () => {
    assert.equal(
      await readKotlin(`
        @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
        @JsonSubTypes(JsonSubTypes.Type(value = Order.Placed::class, name = "placed"), JsonSubTypes.Type(Lost::class))
        sealed class Order {
          data class Placed(val total: Int) : Order()
        }
        class Lost : Order()`),
      'Placed {type!: placed, total: integer}, Lost {type!: Lost}',
    );
  });

  it('finds a class through a wildcard import of a package with capitals', async () => {
    const files = {
      ...kotlin('Orders', `import org.Shop.model.*\n${kotlinListener}`),
      'src/main/kotlin/Events.kt': 'package org.Shop.model\nclass Order(val id: Int)\n',
    };
    assert.deepEqual(await scanShapes(files), ['Order {id: integer}']);
  });
});
