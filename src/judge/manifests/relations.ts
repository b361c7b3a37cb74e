import type { Relation } from '../relation.js';
import { manifestApi } from './api.js';
import { manifestBudget } from './budget.js';
import { manifestDns } from './dns.js';
import { manifestService } from './service.js';
import { manifestWebhook } from './webhook.js';
import { manifestWorkload } from './workload.js';

/** The relations over manifests. A rule that binds only these needs no plan. */
export const MANIFEST_RELATIONS: readonly Relation[] = [
  manifestApi,
  manifestBudget,
  manifestDns,
  manifestService,
  manifestWebhook,
  manifestWorkload,
];
