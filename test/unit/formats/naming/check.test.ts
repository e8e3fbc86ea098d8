/**
 * Tests the check of a single topic name: the three levels of findings, their ranges and their suggestions.
 */
import assert from 'node:assert/strict';
import * as fastCheck from 'fast-check';
import {
  checkTopicName,
  getRulerSegments,
  getVerdict,
  isCompleteSuggestion,
} from '../../../../src/formats/naming/check.ts';
import {
  defaultConvention,
  type NamingConvention,
  type NamingFinding,
} from '../../../../src/formats/naming/convention.ts';
import { scaleRuns } from '../../../shortRun.ts';

const context = { service: 'ecommerce' };

function findings(name: string, convention: NamingConvention = defaultConvention): readonly NamingFinding[] {
  return checkTopicName(name, convention, context);
}

/** Returns the code, the segment and the underlined text of each finding. */
function summary(name: string, convention: NamingConvention = defaultConvention): readonly string[] {
  return findings(name, convention).map((finding) =>
    [finding.code, finding.segment ?? '-', name.slice(finding.start, finding.end)].join(' '),
  );
}

function suggestion(name: string, service?: string): string | undefined {
  return checkTopicName(name, defaultConvention, { service })[0]?.suggestion;
}

describe('names that Kafka rejects', () => {
  const illegal = ['', '.', '..', 'a b', 'a/b', '주문', 'a\u0000', 'é', 'a:b', '😀', 'x'.repeat(250)];
  const legal = ['...', '-', '_', '.a', 'A', '0', 'a..b', 'x'.repeat(249)];

  for (const name of illegal) {
    it(`rejects ${JSON.stringify(name.slice(0, 12))} with one error`, () => {
      const [finding, ...others] = findings(name);
      assert.deepEqual([finding?.level, finding?.severity, others.length], ['illegal', 'error', 0]);
    });
  }
  for (const name of legal) {
    it(`accepts ${JSON.stringify(name.slice(0, 12))}`, () => {
      assert.ok(!findings(name).some((finding) => finding.level === 'illegal'));
    });
  }

  it('underlines the first invalid character, including both halves of a surrogate pair', () => {
    const [space] = findings('order created');
    assert.deepEqual([space?.start, space?.end], [5, 6]);
    const [emoji] = findings('ab😀c');
    assert.deepEqual([emoji?.start, emoji?.end], [2, 4]);
  });

  it('suggests a conforming name if there are enough words, and a legal name otherwise', () => {
    assert.equal(suggestion('order created', 'ecommerce'), 'ecommerce.order.event.created.v1');
    assert.equal(suggestion('orders#1', 'ecommerce'), 'orders-1');
    assert.equal(suggestion('주문', 'ecommerce'), undefined);
  });

  it('reports the error even if the severity is off', () => {
    assert.equal(findings('a b', { ...defaultConvention, severity: 'off' }).length, 1);
  });
});

describe('collisions', () => {
  it('warns about a name that equals another after replacing "." with "_", and names the other', () => {
    const [finding] = checkTopicName('a_b', defaultConvention, { existing: ['a_b', 'c', 'a.b'] });
    assert.equal(finding?.level, 'collision');
    assert.equal(finding?.severity, 'warning');
    assert.match(finding?.message ?? '', /a_b" collides with "a\.b":/);
  });

  it('does not report the name itself or names with other differences', () => {
    const results = checkTopicName('a.b', defaultConvention, { existing: ['a.b', 'a-b', 'ab'] });
    assert.ok(!results.some((finding) => finding.level === 'collision'));
  });

  it('also reports names that the convention ignores', () => {
    const [finding] = checkTopicName('__a.b', defaultConvention, { existing: ['__a_b'] });
    assert.equal(finding?.level, 'collision');
  });
});

describe('the convention', () => {
  const conforming = [
    'ecommerce.order.event.created.v1',
    'ecommerce.coupon.event.issued.v1',
    'ecommerce.pay.cmd.refund.v2',
    'billing-api.pay.log.refund_requested.v12',
    'ecommerce.item.event.test.v1',
  ];
  for (const name of conforming) {
    it(`accepts ${name}`, () => assert.deepEqual(summary(name), []));
  }

  const table: readonly (readonly [string, readonly string[]])[] = [
    ['orderCreated', ['missing-segment service orderCreated']],
    ['ecommerce.order.event.created', ['missing-segment version ecommerce.order.event.created']],
    ['Ecommerce.order.event.created.v1', ['wrong-segment service Ecommerce']],
    ['ecommerce.Order.event.created.v1', ['wrong-segment domain Order']],
    ['ecommerce.order.evnt.created.v1', ['wrong-segment type evnt']],
    ['ecommerce.order.foo.created.v1', ['wrong-segment type foo']],
    ['ecommerce.order.event.order-created.v1', ['wrong-segment description order-created']],
    ['ecommerce.order.event.orderCreated.v1', ['wrong-segment description orderCreated']],
    ['ecommerce.order.event.item.created.v1', ['wrong-segment description item.created']],
    ['ecommerce.order.event.created.V1', ['wrong-segment version V1']],
    ['ecommerce.order.event.created.v0', ['wrong-segment version v0']],
    ['ecommerce.order.event.created.v01', ['wrong-segment version v01']],
    ['ecommerce.order.event.created.1', ['wrong-segment version 1']],
    ['com.acme.order.event.created.v1', ['wrong-segment service com.acme']],
    ['dev.ecommerce.order.event.created.v1', ['environment environment dev']],
    ['ecommerce.order.event.created.v1.PROD', ['environment environment PROD']],
    [
      'prod.order.event.created.v1',
      ['environment environment prod', 'missing-segment service prod.order.event.created.v1'],
    ],
    ['ecommerce.event.order.created.v1', ['segment-order - ecommerce.event.order.created.v1']],
    ['ecommerce.order.event..created.v1', ['segment-order - ecommerce.order.event..created.v1']],
    ['ecommerce.order.event.create.v1', ['event-imperative description create']],
    ['ecommerce.order.cmd.cancelled.v1', ['command-past-tense description cancelled']],
  ];
  for (const [name, expected] of table) {
    it(`${name}: ${expected.join(', ')}`, () => assert.deepEqual(summary(name), expected));
  }

  it('names every missing segment in one sentence', () => {
    const [finding, ...others] = findings('orderCreated');
    assert.equal(others.length, 0);
    assert.match(finding?.message ?? '', /orderCreated" is missing service, type, version\./);
  });

  it('accepts dead-letter topics of conforming names, and "dlq" inside a segment', () => {
    assert.deepEqual(summary('ecommerce.order.event.created.v1-dlq'), []);
    assert.deepEqual(summary('ecommerce.order.event.created_dlq.v1'), []);
    const kebab = { ...defaultConvention, template: '{domain}-{entity}-{event}' };
    assert.deepEqual(checkTopicName('sales-order-dlq', kebab), []);
  });

  it('mentions "lowercase" only if the segment has uppercase letters', () => {
    const messages = (name: string) => findings(name).map(({ message }) => message);
    assert.deepEqual(messages('ecommerce.order.event.order-created.v1'), [
      'The description "order-created" must have "_" between its words.',
    ]);
    assert.deepEqual(messages('ecommerce.2.event.created.v1'), ['The domain "2" must contain a letter.']);
    assert.deepEqual(messages('Shop.order.event.created.v1'), ['The service "Shop" must be lowercase.']);
    assert.deepEqual(
      findings('test').map(({ code }) => code),
      ['missing-segment'],
    );
  });

  it('allows only the listed domains, and suggests a close match', () => {
    const convention = { ...defaultConvention, domains: ['order', 'pay'] };
    assert.deepEqual(summary('ecommerce.order.event.created.v1', convention), []);
    const [near] = findings('ecommerce.orders.event.created.v1', convention);
    assert.equal(near?.segment, 'domain');
    assert.equal(near?.suggestion, 'ecommerce.order.event.created.v1');
    const [far] = findings('ecommerce.ship.event.created.v1', convention);
    assert.equal(far?.suggestion, 'ecommerce.<domain>.event.created.v1');
  });

  it('uses the configured severity, but reports verb forms as hints', () => {
    const convention = { ...defaultConvention, severity: 'information' } as const;
    assert.equal(findings('orderCreated', convention)[0]?.severity, 'information');
    assert.equal(findings('ecommerce.order.event.create.v1', convention)[0]?.severity, 'hint');
    assert.deepEqual(findings('orderCreated', { ...defaultConvention, severity: 'off' }), []);
  });

  it('suggests the past tense for events and the imperative for commands', () => {
    assert.equal(suggestion('ecommerce.order.event.create.v1'), 'ecommerce.order.event.created.v1');
    assert.equal(
      suggestion('ecommerce.mail.event.send_reminder.v1'),
      'ecommerce.mail.event.sent_reminder.v1',
    );
    assert.equal(suggestion('ecommerce.order.cmd.cancelled.v1'), 'ecommerce.order.cmd.cancel.v1');
    assert.equal(suggestion('ecommerce.order.cmd.paid.v1'), 'ecommerce.order.cmd.pay.v1');
  });

  it('does not treat a reply as a command', () => {
    assert.deepEqual(summary('ecommerce.order.event.create_reply.v1'), []);
  });

  it('supports a custom template', () => {
    const kebab = { ...defaultConvention, template: '{domain}-{entity}-{event}-v1' };
    assert.deepEqual(checkTopicName('shop-order-created-v1', kebab), []);
    assert.equal(checkTopicName('shop-orderCreated-v1', kebab)[0]?.suggestion, 'shop-order-created-v1');
    const data = { ...defaultConvention, template: '{type}.{dataset}.{name}', types: ['fct', 'cdc'] };
    assert.deepEqual(checkTopicName('fct.sales.orders', data), []);
    assert.equal(checkTopicName('cdc.Sales.orders', data)[0]?.segment, 'dataset');
  });

  it('reports nothing if the template is invalid', () => {
    for (const template of ['', 'a.b', '{a}{b}', '{a}.{a}', '{a}.{b', '{a b}']) {
      assert.deepEqual(checkTopicName('orderCreated', { ...defaultConvention, template }), [], template);
    }
  });
});

describe('suggestions', () => {
  const table: readonly (readonly [string, string])[] = [
    ['orderCreated', '<service>.order.event.created.v1'],
    ['OrderCreatedEvent', '<service>.order.event.created.v1'],
    ['order-created', '<service>.order.event.created.v1'],
    ['order_created', '<service>.order.event.created.v1'],
    ['ORDER_CREATED', '<service>.order.event.created.v1'],
    ['order.created', '<service>.order.event.created.v1'],
    ['order.event.created.v1', '<service>.order.event.created.v1'],
    ['order-event-created-v2', '<service>.order.event.created.v2'],
    ['v1.order.created', '<service>.order.event.created.v1'],
    ['createOrder', '<service>.order.cmd.create.v1'],
    ['send_email', '<service>.email.cmd.send.v1'],
    ['order.payment_requested', '<service>.order.event.payment_requested.v1'],
    ['ecommerce.orderCreated', 'ecommerce.order.event.created.v1'],
    ['ecommerce.orderItemCreated', 'ecommerce.order.event.item_created.v1'],
    ['ecommerce.order.created.v1', 'ecommerce.order.event.created.v1'],
    ['ecommerce-order-created', 'ecommerce.order.event.created.v1'],
    ['ecommerce.order.events.created.v1', 'ecommerce.order.event.created.v1'],
    ['orders', '<service>.orders.event.<description>.v1'],
    ['prod-orders', '<service>.orders.event.<description>.v1'],
    ['order-events', '<service>.order.event.<description>.v1'],
    ['ecommerce.order.event.v1', 'ecommerce.order.event.<description>.v1'],
    ['orders-topic', '<service>.orders.event.<description>.v1'],
    ['create-letter', '<service>.letter.cmd.create.v1'],
    ['update-letter', '<service>.letter.cmd.update.v1'],
    ['letter_updated', '<service>.letter.event.updated.v1'],
    ['orders-dlq', '<service>.orders.event.<description>.v1-dlq'],
    ['order.created.DLQ', '<service>.order.event.created.v1.DLQ'],
    ['order_created_dead_letter', '<service>.order.event.created.v1_dead_letter'],
    ['order-created-retry-5m', '<service>.order.event.created.v1-retry-5m'],
    ['dlq-orders', '<service>.orders.event.<description>.v1-dlq'],
    ['dead.letter.order.created', '<service>.order.event.created.v1.dead.letter'],
    ['orders_dlq_v2', '<service>.orders.event.<description>.v2_dlq'],
    ['test', '<service>.<domain>.event.<description>.v1'],
    ['v1-imports', '<service>.imports.event.<description>.v1'],
    ['order-v2-created', '<service>.order.event.created.v2'],
    // Requests and their replies.
    ...['get', 'find', 'list', 'fetch', 'query', 'check', 'validate', 'search', 'create'].flatMap(
      (verb) =>
        [
          [`city.${verb}.topic`, `<service>.city.cmd.${verb}.v1`],
          [`${verb}-city`, `<service>.city.cmd.${verb}.v1`],
          [`city.${verb}.topic.reply`, `<service>.city.cmd.${verb}_reply.v1`],
          [`city-${verb}-result`, `<service>.city.cmd.${verb}_result.v1`],
        ] as const,
    ),
    // Verbs that are also nouns.
    ['payment.refund', '<service>.payment.cmd.refund.v1'],
    ['payment-refund-result', '<service>.payment.cmd.refund_result.v1'],
    ['file-upload', '<service>.file.cmd.upload.v1'],
    ['refund.failed', '<service>.refund.event.failed.v1'],
    ['refund', '<service>.refund.event.<description>.v1'],
    ['shop.order', 'shop.order.event.<description>.v1'],
    ['createCityResponse', '<service>.city.cmd.create_response.v1'],
    ['order.created.reply', '<service>.order.event.created_reply.v1'],
    ['orders-reply', '<service>.orders.event.reply.v1'],
    ['user-request', '<service>.user.cmd.request.v1'],
    ['user.get.by.id', '<service>.user.cmd.get_by_id.v1'],
    ['auth.get.user', 'auth.user.cmd.get.v1'],
    ['get.topic', '<service>.<domain>.cmd.get.v1'],
    ['shop.order.created.reply.v1', 'shop.order.event.created_reply.v1'],
    // An outcome is an event, and never a domain.
    ['payment-fail', '<service>.payment.event.failed.v1'],
    ['payment-success', '<service>.payment.event.success.v1'],
    ['payment.failure', '<service>.payment.event.failure.v1'],
    ['order-timeout', '<service>.order.event.timeout.v1'],
    ['order-complete', '<service>.order.event.completed.v1'],
    ['complete-order', '<service>.order.cmd.complete.v1'],
    ['create-order-fail', '<service>.order.event.create_failed.v1'],
    ['stock.reserve.success', '<service>.stock.event.reserve_success.v1'],
    ['failed-payments', '<service>.payments.event.failed.v1'],
    ['error-orders', '<service>.orders.event.error.v1'],
    ['errors', '<service>.<domain>.event.errors.v1'],
    // A noun for a kind of data is neither a command nor a domain.
    ['PAY_HISTORY', '<service>.pay.log.history.v1'],
    ['search.history', '<service>.search.log.history.v1'],
    ['pay-success', '<service>.pay.event.success.v1'],
    ['pay-completed', '<service>.pay.event.completed.v1'],
    ['order-status', '<service>.order.event.status.v1'],
    ['pay-order', '<service>.order.cmd.pay.v1'],
    ['order-status-updated', '<service>.order.event.status_updated.v1'],
    ['stock.decrease.failed', '<service>.stock.event.decrease_failed.v1'],
    ['payment.compensation-failed', '<service>.payment.event.compensation_failed.v1'],
    ['restaurant-approval-request', '<service>.restaurant.cmd.approval_request.v1'],
    ['payment.refund.command', '<service>.payment.cmd.refund.v1'],
    ['pay.product.purchased', 'pay.product.event.purchased.v1'],
    ['com.acme.news.article.published', 'news.article.event.published.v1'],
    ['delete-history', '<service>.history.cmd.delete.v1'],
    // The word "topic" is dropped unless a segment needs it.
    ['fx-account-topic.withdrawal.cancel', 'fx-account.withdrawal.cmd.cancel.v1'],
    ['topic.city.create', '<service>.city.cmd.create.v1'],
    ['city-topic-created', '<service>.city.event.created.v1'],
    ['shop.topic.order.created.v1', 'shop.order.event.created.v1'],
    ['Shop.topic.event.created.v1', 'shop.topic.event.created.v1'],
  ];
  for (const [name, expected] of table) {
    it(`${name} → ${expected}`, () => assert.equal(suggestion(name), expected));
  }

  it('fill in the configured service, and recognise it in the name', () => {
    assert.equal(suggestion('orderCreated', 'ecommerce'), 'ecommerce.order.event.created.v1');
    assert.equal(
      suggestion('order_payment_requested', 'ecommerce'),
      'ecommerce.order.event.payment_requested.v1',
    );
    assert.equal(suggestion('ecommerce_order_created', 'ecommerce'), 'ecommerce.order.event.created.v1');
    assert.equal(suggestion('orderCreated', 'My Shop'), 'my-shop.order.event.created.v1');
    assert.equal(suggestion('wallet.created', 'wallet'), 'wallet.wallet.event.created.v1');
    assert.equal(suggestion('orderCreated', 'dev'), '<service>.order.event.created.v1');
  });

  it('use every word of the name when the service is known', () => {
    assert.equal(suggestion('vehicle-positions', 'fleet'), 'fleet.vehicle.event.positions.v1');
  });

  const anyName = fastCheck.stringMatching(/^[a-zA-Z0-9._-]{1,40}$/);

  it('conform to the convention whenever they are complete', async () => {
    await fastCheck.assert(
      fastCheck.property(anyName, fastCheck.constantFrom(undefined, 'ecommerce'), (name, service) => {
        for (const finding of checkTopicName(name, defaultConvention, { service })) {
          if (finding.suggestion !== undefined && isCompleteSuggestion(finding.suggestion)) {
            const again = checkTopicName(finding.suggestion, defaultConvention, { service });
            assert.deepEqual(
              again.filter((result) => result.severity !== 'hint'),
              [],
              finding.suggestion,
            );
          }
        }
      }),
      { numRuns: scaleRuns(2000) },
    );
  });

  it('match the ruler, and every finding has a range inside the name', async () => {
    await fastCheck.assert(
      fastCheck.property(anyName, (name) => {
        const cells = getRulerSegments(name, defaultConvention);
        for (const finding of findings(name)) {
          assert.ok(finding.start >= 0 && finding.start < finding.end && finding.end <= name.length);
        }
        const [first] = checkTopicName(name, defaultConvention).filter(
          (finding) => finding.severity === 'warning',
        );
        if (first !== undefined) {
          assert.equal(cells.map((cell) => cell.text).join('.'), first.suggestion);
        }
      }),
      { numRuns: scaleRuns(1000) },
    );
  });

  it('treat a name as conforming exactly if it matches the pattern of the convention', async () => {
    const segment = fastCheck.constantFrom(
      'order',
      'event',
      'cmd',
      'v1',
      'V1',
      'v0',
      'shop_api',
      'shop-api',
      'dev',
      'A',
      '',
      '2',
    );
    const pattern =
      /^[a-z0-9]+([_-][a-z0-9]+)*\.[a-z0-9]+([_-][a-z0-9]+)*\.(event|cmd|log)\.[a-z0-9]+(_[a-z0-9]+)*\.v[1-9]\d*$/;
    const hasNumericSegment = (name: string) => name.split('.').some((text) => /^\d+$/.test(text));
    const environment = (name: string) => /^dev\.|^[^.]*\.dev\./.test(name);
    await fastCheck.assert(
      fastCheck.property(fastCheck.array(segment, { minLength: 5, maxLength: 5 }), (segments) => {
        const name = segments.join('.');
        const expected = pattern.test(name) && !hasNumericSegment(name) && !environment(name);
        assert.equal(getVerdict(name, defaultConvention) === 'conforming', expected, name);
      }),
      { numRuns: scaleRuns(3000) },
    );
  });
});

describe('the ruler', () => {
  it('marks kept and added segments', () => {
    assert.deepEqual(getRulerSegments('orderCreated', defaultConvention, context), [
      { segment: 'service', text: 'ecommerce', state: 'added' },
      { segment: 'domain', text: 'order', state: 'kept' },
      { segment: 'type', text: 'event', state: 'added' },
      { segment: 'description', text: 'created', state: 'kept' },
      { segment: 'version', text: 'v1', state: 'added' },
    ]);
  });

  it('marks wrong segments, and keeps every segment of a conforming name', () => {
    const states = (name: string) => getRulerSegments(name, defaultConvention).map((cell) => cell.state);
    assert.deepEqual(states('Shop.order.evt.created.v1'), ['wrong', 'kept', 'wrong', 'kept', 'kept']);
    assert.deepEqual(states('shop.order.event.created.v1'), ['kept', 'kept', 'kept', 'kept', 'kept']);
  });

  it('is empty for illegal and ignored names', () => {
    assert.deepEqual(getRulerSegments('a b', defaultConvention), []);
    assert.deepEqual(getRulerSegments('__consumer_offsets', defaultConvention), []);
  });
});

describe('similar names', () => {
  const codes = (name: string, existing: readonly string[]) =>
    checkTopicName(name, defaultConvention, { existing }).map((finding) => finding.code);

  it('reports a name that is one edit away from another', () => {
    const results = checkTopicName('shop.order.event.creatd.v1', defaultConvention, {
      existing: ['shop.order.event.created.v1'],
    });
    assert.deepEqual(
      [results[0]?.code, results[0]?.suggestion, results[0]?.existingName],
      ['near-duplicate', undefined, 'shop.order.event.created.v1'],
    );
    assert.deepEqual(codes('shop.order.event.craeted.v1', ['shop.order.event.created.v1']), [
      'near-duplicate',
    ]);
  });

  it('reports two versions of a topic as versions, not as near-duplicates', () => {
    assert.deepEqual(codes('a.b.event.created.v2', ['a.b.event.created.v1']), ['several-versions']);
  });

  const nearDuplicates: readonly (readonly [string, string, string])[] = [
    ['a doubled letter', 'order-shipped', 'order-shiped'],
    ['a dropped letter', 'order-created', 'order-creatd'],
    ['swapped letters', 'order-created', 'order-craeted'],
    ['an adjacent key', 'order-created', 'order-crested'],
    ['separators', 'order-created', 'order.created'],
    ['case', 'orderCreated', 'order-created'],
  ];
  for (const [difference, first, other] of nearDuplicates) {
    it(`reports a near-duplicate that differs by ${difference}`, () => {
      assert.ok(codes(first, [other]).includes('near-duplicate'));
      assert.ok(codes(other, [first]).includes('near-duplicate'));
    });
  }

  const distinctNames: readonly (readonly [string, string, string])[] = [
    ['command and event', 'letter_create', 'letter_created'],
    ['single letters', 'region_a', 'region_b'],
    ['singular and plural', 'order.placed', 'orders.placed'],
    ['noun and participle', 'publisher-prices', 'published-prices'],
    ['numbers', 'orders-1', 'orders-2'],
    ['a trailing number', 'orders.group', 'orders.group2'],
    ['units', 'orders-after-1h', 'orders-after-1m'],
    ['separators between numbers', 'shard-1-2', 'shard-12'],
    ['environments', 'stage-orders', 'stages-orders'],
    ['short words', 'chat-in', 'cheat-in'],
    ['letters far apart on the keyboard', 'packLists', 'pickLists'],
    ['short names', 'a1', 'ab'],
    ['nothing', 'orders', 'orders'],
  ];
  for (const [difference, first, other] of distinctNames) {
    it(`does not report names that differ in ${difference}`, () => {
      assert.ok(!codes(first, [other]).includes('near-duplicate'));
      assert.ok(!codes(other, [first]).includes('near-duplicate'));
    });
  }
});
