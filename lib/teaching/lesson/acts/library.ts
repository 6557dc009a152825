/** Every bundled act, by topic. Lessons and the editor take their acts from here. */

import * as activeActive from "./active-active";
import * as availability from "./availability";
import * as booking from "./booking";
import * as carts from "./carts";
import * as choices from "./choices";
import * as consensus from "./consensus";
import * as dataLoss from "./data-loss";
import * as detection from "./detection";
import * as failover from "./failover";
import * as fencing from "./fencing";
import * as lag from "./lag";
import * as load from "./load";
import * as outages from "./outages";
import * as ownMerge from "./own-merge";
import type { LibraryAct } from "./parts";
import * as prices from "./prices";
import * as quorums from "./quorums";
import * as routing from "./routing";
import * as standbys from "./standbys";
import * as text from "./text";

export const library: readonly { readonly topic: string; readonly acts: readonly LibraryAct[] }[] = [
  {
    topic: "Failover",
    acts: [
      failover.oneServer,
      failover.manualFailover,
      failover.closeTab,
      failover.primaryOffline,
      failover.halfFails,
      failover.readsDuringFailover,
      detection.shortTimeout,
      detection.plannedFailback,
      choices.chooseTimeout,
      availability.automatic,
      availability.activeSiteCrashes,
    ],
  },
  {
    topic: "Data loss and fencing",
    acts: [
      dataLoss.primaryCrashes,
      dataLoss.syncReplication,
      dataLoss.diskLoss,
      fencing.noFencing,
      fencing.lease,
      fencing.leaseAndSync,
      fencing.pausedPrimary,
    ],
  },
  {
    topic: "Replication lag",
    acts: [
      lag.staleReads,
      lag.primaryReads,
      lag.remoteApply,
      lag.sessionTokens,
      lag.lostUpstream,
      lag.singleThreadReplay,
    ],
  },
  {
    topic: "Client routing",
    acts: [
      routing.dnsFailover,
      routing.virtualIp,
      routing.byProxy,
      routing.openConnection,
      routing.oneBalancer,
      routing.twoBalancers,
      routing.clientsMove,
    ],
  },
  {
    topic: "Standbys and load",
    acts: [
      standbys.coldStandby,
      standbys.warmStandby,
      standbys.hotStandby,
      load.busyPrimary,
      load.readReplicas,
      load.writeScaling,
      load.survivor,
      load.headroom,
    ],
  },
  {
    topic: "Active-active",
    acts: [
      activeActive.distantPrimary,
      activeActive.writeAnywhere,
      activeActive.offlineLww,
      activeActive.offlineCrdt,
      text.manyAuthors,
      text.sameTypo,
    ],
  },
  {
    topic: "Conflicts and clocks",
    acts: [
      prices.oldPrice,
      prices.hybridClocks,
      prices.versionVectors,
      prices.keptConflict,
      prices.rejectedConflict,
      booking.seats,
      booking.oneOwner,
      carts.oneCart,
      carts.tentIsBack,
      carts.tentStaysOut,
      ownMerge.yourMerge,
      ownMerge.runYourMerge,
    ],
  },
  {
    topic: "Quorums and consensus",
    acts: [
      quorums.readOneWriteOne,
      quorums.majorityQuorums,
      quorums.smallerSide,
      quorums.sloppyQuorums,
      choices.chooseQuorums,
      consensus.leaderInMinority,
      consensus.fourLoseTwo,
      consensus.fiveLoseTwo,
      choices.chooseArchitecture,
      choices.chooseForShop,
    ],
  },
  { topic: "Real outages", acts: [outages.gitlab2017, outages.stripe2019, outages.github2018] },
];
