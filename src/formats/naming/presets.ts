/** Common conventions that a team can select by name in `.eddy/naming.json`. */
import { defaultConvention, type NamingConvention } from './convention.ts';

interface Preset {
  readonly keys: Pick<NamingConvention, 'template' | 'types' | 'segments'>;
  /** A topic name that follows the convention. */
  readonly example: string;
}

export const presets: Readonly<Record<string, Preset>> = {
  eddy: {
    keys: { template: defaultConvention.template, types: defaultConvention.types },
    example: 'ecommerce.order.event.created.v1',
  },
  /** The segments are the kind of data, the data set and the specific name. */
  'type-dataset-name': {
    keys: {
      template: '{type}.{dataset}.{name}',
      types: ['logging', 'queuing', 'tracking', 'etl', 'db', 'streaming', 'push', 'user'],
    },
    example: 'tracking.clicks.page_views',
  },
  'domain-entity-event': {
    keys: { template: '{domain}.{entity}.{event}.{version}', types: [] },
    example: 'sales.order.created.v1',
  },
  /** The first segment states who may read the topic. */
  'visibility-domain': {
    keys: {
      template: '{visibility}.{domain}.{description}.{version}',
      types: [],
      segments: { visibility: { values: ['public', 'private'] } },
    },
    example: 'public.sales.order_created.v1',
  },
  /** Words within a segment are joined with `_`. */
  kebab: { keys: { template: '{domain}-{entity}-{event}', types: [] }, example: 'sales-order-created' },
  snake: { keys: { template: '{domain}_{entity}_{event}', types: [] }, example: 'sales_order_created' },
};
