import { argoCd } from '../addons/argo-cd/argo-cd.js';
import { cloudNativePg } from '../addons/cloudnative-pg/cloudnative-pg.js';
import { elasticsearch } from '../addons/elasticsearch/elasticsearch.js';
import { karpenter } from '../addons/karpenter/karpenter.js';
import { longhorn } from '../addons/longhorn/longhorn.js';
import { metalLb } from '../addons/metallb/metallb.js';
import { rookCeph } from '../addons/rook/rook-ceph.js';
import { strimzi } from '../addons/strimzi/strimzi.js';
import { vault } from '../addons/vault/vault.js';

export const REGISTERED_ADDONS = [argoCd, cloudNativePg, elasticsearch, karpenter, longhorn, metalLb, rookCeph, strimzi, vault];
