/** ipmitool(1) of 1.8.19 */
import { aliases, always, defineProgram, hostStep, type Program, READ_ONLY, type Subcommand, UNKNOWN } from '../program.js';
import { onMachines, POWER_OFF, POWER_ON, REQUEST_SHUTDOWN, RESET } from './power.js';

const OPERATIONS = new Map(Object.entries({ on: POWER_ON, off: POWER_OFF, cycle: RESET, reset: RESET, soft: REQUEST_SHUTDOWN }));
/** A BMC is usually named after its host: `worker-1-ipmi`, `idrac-worker-1.example.com`. */
const BMC_AFFIX = /^(?:bmc|ipmi|idrac|ilo)[-.]|-(?:bmc|ipmi|idrac|ilo)(?=\.|$)/;

const power: Subcommand = {
  read({ operands: [operation = ''], value }) {
    const document = OPERATIONS.get(operation);
    if (!document) return operation === 'status' ? READ_ONLY : UNKNOWN;
    const controller = value('H');
    const { async: _async, ...local } = document;
    return controller === undefined ? hostStep(local) : onMachines([controller.replace(BMC_AFFIX, '')], document);
  },
};

export const ipmitool: Program = defineProgram({
  modelled: 'H=',
  irrelevant: 'I= U= P= f= E a A= C= L= p= N= R= k= y= c v',
  readOnly: 'chassis status, sdr, sel list, sel elist, lan print, mc info, fru print',
  // `sdr fill` rewrites the sensor repository of the BMC.
  subcommands: { ...aliases('chassis power, power', power), 'sdr fill': always(UNKNOWN) },
});
