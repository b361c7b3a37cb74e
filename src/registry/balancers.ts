import { awsNlb } from '../balancers/aws-nlb/vendor.js';
import { azureLb } from '../balancers/azure-lb/vendor.js';
import { f5 } from '../balancers/f5/vendor.js';
import { haproxy } from '../balancers/haproxy/vendor.js';
import { kubeVip } from '../balancers/kube-vip/vendor.js';
import { ipvs, keepalived } from '../balancers/keepalived/vendor.js';
import { nginx } from '../balancers/nginx/vendor.js';

export const REGISTERED_BALANCERS = [f5, haproxy, nginx, keepalived, ipvs, kubeVip, awsNlb, azureLb];
