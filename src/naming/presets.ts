/** Common conventions that a team can select by name in `.eddy/naming.json`. */
import { defaultConvention, type NamingConvention } from './convention.ts';

export const presets: Readonly<Record<string, Pick<NamingConvention, 'template' | 'types' | 'segments'>>> = {
  /** `ecommerce.order.event.created.v1` */
  eddy: { template: defaultConvention.template, types: defaultConvention.types },
  /** `tracking.clicks.page_views`: the kind of data, the data set and the specific name. */
  'type-dataset-name': {
    template: '{type}.{dataset}.{name}',
    types: ['logging', 'queuing', 'tracking', 'etl', 'db', 'streaming', 'push', 'user'],
  },
  /** `sales.order.created.v1` */
  'domain-entity-event': { template: '{domain}.{entity}.{event}.{version}', types: [] },
  /** `public.sales.order_created.v1`: the first segment states who may read the topic. */
  'visibility-domain': {
    template: '{visibility}.{domain}.{description}.{version}',
    types: [],
    segments: { visibility: { values: ['public', 'private'] } },
  },
  /** `sales-order-created`: words within a segment are joined with `_`. */
  kebab: { template: '{domain}-{entity}-{event}', types: [] },
  /** `sales_order_created` */
  snake: { template: '{domain}_{entity}_{event}', types: [] },
};
