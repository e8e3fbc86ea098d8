/** The scene of the layout tests: a shop with eight services, four dead letters and a stopped group. */
import type { Consumer, EachMessagePayload, Producer } from 'kafkajs';
import { SceneClients, waitForCommits } from './sceneClients.ts';

/** The names and texts that tests look for. */
export const shop = {
  orders: 'ecommerce.order.event.created.v1',
  deadLetters: 'ecommerce.order.event.created.v1.dlq',
  payments: 'ecommerce.payment.event.paid.v1',
  coupons: 'ecommerce.coupon.event.issued.v1',
  /** Each dead letter of the scene contains this text twice, far from the start of its value. */
  match: 'Jeju',
  regionReason: 'no delivery to this region',
  amountReason: 'amount must be positive',
} as const;

export const orderCount = 24;
export const deadLetterCount = 4;

/**
 * Fills any cluster. `storefront` publishes orders, which `billing`, `stock` and `mailer` read. `shipping` and
 * `loyalty` read the payments of `billing`. `coupons` and `analytics` read the coupons of `loyalty`.
 * An order with a negative amount becomes a dead letter of `billing`, and crashes `stock`.
 */
export class ShopScene {
  #stock: Consumer | undefined;
  #clients = new SceneClients([]);

  /** Resolves when the dead letters exist. `stock` has then stopped with a lag of 11. */
  async start(brokers: readonly string[]): Promise<void> {
    this.#clients = new SceneClients(brokers);
    const admin = this.#clients.createAdmin('storefront');
    const topics = [shop.orders, shop.payments, shop.coupons].map((topic) => ({ topic, numPartitions: 3 }));
    await admin.createTopics({ topics: [...topics, { topic: shop.deadLetters, numPartitions: 1 }] });
    const storefront = await this.#clients.startProducer('storefront');
    await this.#startServices();
    const publish = async (from: number, to: number, groupIds: readonly string[]): Promise<void> => {
      const messages = Array.from({ length: to - from }, (_, index) => createOrder(from + index));
      await storefront.send({ topic: shop.orders, messages });
      for (const groupId of groupIds) await waitForCommits(admin, groupId, to);
    };
    await publish(0, 13, ['stock']);
    await this.#stock?.disconnect();
    await publish(13, orderCount, ['billing', 'mailer']);
  }

  /** Starts `stock` again without a lag, so that it receives the next order. */
  async restartStock(): Promise<void> {
    await this.#stock?.disconnect();
    const admin = this.#clients.createAdmin('stock');
    const partitions = await admin.fetchTopicOffsets(shop.orders);
    await admin.setOffsets({ groupId: 'stock', topic: shop.orders, partitions });
    await this.#startStock();
  }

  async stop(): Promise<void> {
    await this.#clients.disconnect();
  }

  async #startStock(): Promise<void> {
    this.#stock = await this.#clients.startConsumer({ groupId: 'stock' }, [shop.orders], async (payload) => {
      if (findFailure(payload) === shop.amountReason) throw new Error(shop.amountReason);
    });
  }

  async #startServices(): Promise<void> {
    const billing = await this.#clients.startProducer('billing');
    const loyalty = await this.#clients.startProducer('loyalty');
    await Promise.all([
      this.#startStock(),
      this.#clients.startConsumer({ groupId: 'billing' }, [shop.orders], (payload) => bill(billing, payload)),
      this.#clients.startConsumer({ groupId: 'mailer' }, [shop.orders]),
      this.#clients.startConsumer({ groupId: 'shipping' }, [shop.payments]),
      this.#clients.startConsumer({ groupId: 'loyalty' }, [shop.payments], async ({ message: { key } }) => {
        await loyalty.send({ topic: shop.coupons, messages: [{ key, value: '{"percent":5}' }] });
      }),
      this.#clients.startConsumer({ groupId: 'coupons' }, [shop.coupons]),
      this.#clients.startConsumer({ groupId: 'analytics' }, [shop.coupons]),
    ]);
  }
}

export function createOrder(index: number): { key: string; value: string } {
  const city = index % (orderCount / deadLetterCount) === 0 ? shop.match : 'Seoul';
  const order = {
    orderId: `o-${51 + index}`,
    amount: 12_900,
    status: 'NEW',
    currency: 'KRW',
    customer: { id: 'c-42', grade: 'GOLD' },
    payment: { method: 'CARD', instalments: 3 },
    address: { city, zip: '63309' },
    items: [{ sku: 't-7', name: `${city} tea` }],
  };
  return { key: order.orderId, value: JSON.stringify(order) };
}

function findFailure({ message }: EachMessagePayload): string | undefined {
  const text = String(message.value);
  if (/"amount":\s*-/.test(text)) return shop.amountReason;
  return text.includes(shop.match) ? shop.regionReason : undefined;
}

/** Publishes a payment, or a dead letter with Spring's headers. */
async function bill(producer: Producer, payload: EachMessagePayload): Promise<void> {
  const { key, value, offset } = payload.message;
  const failure = findFailure(payload);
  if (failure === undefined) {
    await producer.send({ topic: shop.payments, messages: [{ key, value: '{"status":"PAID"}' }] });
    return;
  }
  const headers = {
    'kafka_dlt-original-topic': payload.topic,
    'kafka_dlt-original-partition': String(payload.partition),
    'kafka_dlt-original-offset': offset,
    'kafka_dlt-original-consumer-group': 'billing',
    'kafka_dlt-exception-message': failure,
  };
  await producer.send({ topic: shop.deadLetters, messages: [{ key, value, headers }] });
}
