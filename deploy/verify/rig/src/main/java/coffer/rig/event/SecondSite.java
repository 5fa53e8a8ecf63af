package coffer.rig.event;

import static java.util.function.Predicate.not;

import coffer.lab.cluster.ClusterUnderTest;
import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.NodeId;
import coffer.lab.cluster.NodeNetwork.Undo;
import coffer.lab.cluster.ProductCommand;
import coffer.lab.cluster.SiteLink;
import coffer.lab.cluster.Topology;
import coffer.rig.sabotage.CrashAtFlush;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** A standalone node, which the cluster reaches over a link that can be cut. */
final class SecondSite implements AutoCloseable {
  private static final NodeId NODE = new NodeId(1, 1);

  private final LocalCluster store;
  private final SiteLink link;

  private SecondSite(LocalCluster store, SiteLink link) {
    this.store = store;
    this.link = link;
  }

  static SecondSite start(LocalCluster first, Path folder)
      throws IOException, InterruptedException {
    var product = withoutCrashes(first.product());
    var store =
        LocalCluster.start(
            new LocalCluster.Settings(
                new Topology(1, 1), folder, product, Optional.empty(), 0, Map.of(), false));
    try {
      return new SecondSite(store, new SiteLink(first.network(), store.endpoints().getFirst()));
    } catch (IOException failed) {
      store.close();
      throw failed;
    }
  }

  /** The order to crash at a flush is meant for the first site, which expects the exits. */
  static ProductCommand withoutCrashes(ProductCommand product) {
    var options = product.options().stream().filter(not(CrashAtFlush::isOption)).toList();
    return new ProductCommand(product.java(), product.classPath(), product.main(), options);
  }

  /** Returns the site as the rig reaches it, without the link. */
  ClusterUnderTest store() {
    return store;
  }

  /** Returns its endpoint for the first site. */
  URI url() {
    return link.url();
  }

  Undo cutOff() {
    return link.cut();
  }

  /** Kills the node. The outage ends when it serves again, which takes long on a busy machine. */
  Undo kill() throws InterruptedException {
    store.kill(NODE);
    return () -> {
      try {
        store.restart(NODE);
      } catch (InterruptedException closing) {
        Thread.currentThread().interrupt();
      }
    };
  }

  @Override
  public void close() {
    link.close();
    store.close();
  }
}
