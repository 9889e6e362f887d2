package io.runink.connector.iceberg;

import io.runink.connector.s3.ObjectStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.catalina.Context;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.startup.Tomcat;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.CatalogProperties;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.inmemory.InMemoryCatalog;
import org.apache.iceberg.rest.RESTCatalogAdapter;
import org.apache.iceberg.rest.RESTCatalogServlet;
import org.jspecify.annotations.Nullable;

/**
 * An Iceberg REST catalog on loopback, using the servlet from Iceberg's own client tests. Table
 * files are stored in a real object store.
 */
public final class CatalogServer {

    private static final Namespace SALES = Namespace.of("sales");

    private final InMemoryCatalog tables = new InMemoryCatalog();
    private final Tomcat server = new Tomcat();
    private final AtomicInteger count = new AtomicInteger();

    /** Started on first use. */
    private static final class Shared {

        static final CatalogServer SERVER = new CatalogServer();
    }

    public static CatalogServer shared() {
        return Shared.SERVER;
    }

    private CatalogServer() {
        tables.initialize(
                "test",
                Map.of(
                        CatalogProperties.WAREHOUSE_LOCATION,
                        "s3://" + ObjectStore.BUCKET + "/warehouse"));
        tables.createNamespace(SALES);
        try {
            Path folder = Files.createTempDirectory("catalogue");
            server.setBaseDir(folder.toString());
            Connector connector = new Connector();
            connector.setPort(0);
            connector.setProperty("address", "127.0.0.1");
            server.setConnector(connector);
            Context root = server.addContext("", folder.toString());
            Tomcat.addServlet(root, "rest", new RESTCatalogServlet(new RESTCatalogAdapter(tables)));
            root.addServletMapping("/*", "rest");
            server.start();
            Runtime.getRuntime().addShutdownHook(new Thread(this::stop));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (LifecycleException e) {
            throw new IllegalStateException(e);
        }
    }

    private void stop() {
        try {
            server.stop();
        } catch (LifecycleException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the URI of a table or another path on the host. */
    public String address(String name) {
        return "iceberg://127.0.0.1:" + server.getConnector().getLocalPort() + "/" + name;
    }

    /** The catalogs of all test JVMs have the same warehouse. */
    private String newName() {
        return "t" + ProcessHandle.current().pid() + "_" + count.incrementAndGet();
    }

    /** Creates an empty table and returns its unqualified name. */
    public String create(Schema schema, PartitionSpec partitions, Map<String, String> properties) {
        String name = newName();
        tables.createTable(TableIdentifier.of(SALES, name), schema, partitions, properties);
        return name;
    }

    /** Creates an empty table whose files are in another place than the warehouse. */
    public String createAt(String location, Schema schema) {
        String name = newName();
        tables.buildTable(TableIdentifier.of(SALES, name), schema).withLocation(location).create();
        return name;
    }

    /**
     * Queries a table with another engine.
     *
     * @param select a query with {@code FILES} in place of the table
     */
    public List<List<@Nullable String>> query(String name, String select) {
        return DuckEngine.read(table(name), select);
    }

    public boolean exists(String name) {
        return tables.tableExists(TableIdentifier.of(SALES, name));
    }

    /** Loads a table from the store with the test's own client. */
    BaseTable table(String name) {
        BaseTable table = (BaseTable) tables.loadTable(TableIdentifier.of(SALES, name));
        return new BaseTable(new StoreTable(table.operations(), new StoreFiles()), name);
    }
}
