import type { BalancerReader } from '../../../input/read/balancers/reading.js';
import { as3 } from './as3/as3.js';
import { bigip } from './bigip/bigip.js';
import { acrossFiles } from './bigip/fragment.js';
import { icontrol } from './icontrol/icontrol.js';

export const reader: BalancerReader = { adapters: [bigip, icontrol, as3], combine: acrossFiles, apiGroup: /cis\.f5/ };
