package io.runink.connector.s3.write;

import io.runink.connector.s3.client.ObjectName;
import io.runink.connector.s3.client.S3Client;
import io.runink.connector.s3.client.S3Request;
import io.runink.connector.s3.client.S3Response;
import io.runink.connector.s3.client.XmlElement;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.objectstore.ObjectError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Completes the upload of a run, which makes its object visible atomically. An object that other
 * runs also write is completed under a hidden key, and then copied to its final key by the store.
 */
public record ObjectCommitter(S3Client client, Target target) implements SinkCommitter {

    /** The metadata header that records which run wrote an object. */
    private static final String RUN = "x-amz-meta-runink-run";

    /**
     * MinIO deletes the metadata of the parts before it creates the object, so it loses the upload
     * if it cancels the request in between. Its HTTP server notices a closed connection only after
     * the whole body was read, and its XML parser stops within 4 KiB of the last element. With this
     * padding, a request therefore completes even if its sender is killed.
     */
    private static final String MINIO_PADDING = " ".repeat(8192);

    @Override
    public void commit(String prepared, long token) throws IOException {
        PreparedUpload upload = PreparedUpload.parse(prepared);
        // In a directory, the key is unique to the run, so an existing object is committed.
        if (target.replaces() || head(target.visible()).status() != 200) {
            target.marker().raise(new SmallObjects(client), token);
            if (!target.replaces() || !head(target.visible()).header(RUN).equals(target.run())) {
                publish(upload);
            }
        }
        if (target.replaces()) {
            remove(client, target.staged());
        }
        if (upload.etags().isEmpty()) {
            client.cleanUp(S3Request.of("DELETE", Target.partList(target.staged())));
        }
    }

    private void publish(PreparedUpload upload) throws IOException {
        if (!complete(upload) && head(target.staged()).status() != 200) {
            throw ObjectError.UPLOAD_MISSING.exception(
                    "this run's upload for '" + target.visible().key() + "' no longer exists",
                    "run again; configure the bucket's lifecycle rules, or stale_uploads_expiry in"
                            + " MinIO, to retain incomplete uploads for longer than runs are held");
        }
        if (target.replaces()) {
            S3Request copy =
                    S3Request.of("PUT", target.visible())
                            .header("x-amz-copy-source", target.staged().path())
                            .header("x-amz-metadata-directive", "REPLACE")
                            .header(RUN, target.run());
            client.send(copy).orThrow().xml();
        }
    }

    /** Completes the upload. Returns false if no upload has that ID. */
    boolean complete(PreparedUpload prepared) throws IOException {
        Map<String, String> upload = Map.of("uploadId", prepared.upload());
        List<String> etags = prepared.etags().isEmpty() ? storedEtags(upload) : prepared.etags();
        if (etags.isEmpty()) {
            return false;
        }
        if (etags.size() != prepared.parts()) {
            throw new IOException(
                    "the upload has " + etags.size() + " parts, expected " + prepared.parts());
        }
        StringBuilder list = new StringBuilder("<CompleteMultipartUpload>");
        for (int i = 0; i < etags.size(); i++) {
            list.append("<Part><PartNumber>")
                    .append(i + 1)
                    .append("</PartNumber><ETag>")
                    .append(etags.get(i).replace("&", "&amp;").replace("<", "&lt;"))
                    .append("</ETag></Part>");
        }
        byte[] body =
                list.append("</CompleteMultipartUpload>")
                        .append(client.isMinio() ? MINIO_PADDING : "")
                        .toString()
                        .getBytes(StandardCharsets.UTF_8);
        S3Response answer =
                client.send(S3Request.of("POST", target.staged()).with(upload).body(body));
        if (answer.missing("NoSuchUpload")) {
            // The response to an earlier attempt was lost.
            return false;
        }
        answer.orThrow().xml();
        return true;
    }

    private List<String> storedEtags(Map<String, String> upload) throws IOException {
        S3Response list = client.send(S3Request.of("GET", Target.partList(target.staged())));
        return list.missing("NoSuchKey")
                ? listedEtags(upload)
                : PreparedUpload.parse(new String(list.orThrow().body(), StandardCharsets.UTF_8))
                        .etags();
    }

    /** Lists the ETags of an upload that an earlier version prepared without recording them. */
    private List<String> listedEtags(Map<String, String> upload) throws IOException {
        List<String> parts = new ArrayList<>();
        Map<String, String> query = new HashMap<>(upload);
        while (true) {
            S3Response answer = client.send(S3Request.of("GET", target.staged()).with(query));
            if (answer.missing("NoSuchUpload")) {
                return List.of();
            }
            XmlElement page = answer.orThrow().xml();
            page.all("Part").forEach(it -> parts.add(it.text("ETag")));
            String next = page.text("NextPartNumberMarker");
            if (!page.text("IsTruncated").equals("true")
                    || next.equals(query.put("part-number-marker", next))) {
                return List.copyOf(parts);
            }
        }
    }

    private S3Response head(ObjectName object) throws IOException {
        S3Response answer = client.send(S3Request.of("HEAD", object));
        return answer.status() == 404 ? answer : answer.orThrow();
    }

    /** Aborts the upload by its ID, because the user may not be allowed to list uploads. */
    @Override
    public void revoke(String prepared) throws IOException {
        Map<String, String> upload = Map.of("uploadId", PreparedUpload.parse(prepared).upload());
        delete(client, S3Request.of("DELETE", target.staged()).with(upload));
    }

    @Override
    public void abort() throws IOException {
        if (target.replaces()) {
            abortUploads(client, target.staged());
            remove(client, target.staged());
        } else {
            abortUploadsBelow();
        }
        client.cleanUp(S3Request.of("DELETE", Target.partList(target.staged())));
    }

    /**
     * Aborts the run's uploads, also in row-derived subdirectories. Their names start with its ID.
     */
    private void abortUploadsBelow() throws IOException {
        String key = target.staged().key();
        String folder = key.substring(0, key.lastIndexOf('/') + 1);
        for (XmlElement upload :
                uploads(client, new ObjectName(target.staged().bucket(), folder))) {
            String found = upload.text("Key");
            String name = found.substring(found.lastIndexOf('/') + 1);
            if (name.startsWith(target.run() + ".") || name.startsWith(target.run() + "-")) {
                ObjectName object = new ObjectName(target.staged().bucket(), found);
                client.cleanUp(S3Request.of("DELETE", Target.partList(object)));
                abort(client, object, upload);
            }
        }
    }

    /** Aborts the unfinished uploads of an object, or of a directory if the key ends in a slash. */
    public static void abortUploads(S3Client client, ObjectName of) throws IOException {
        for (XmlElement upload : uploads(client, of)) {
            String key = upload.text("Key");
            if (key.equals(of.key()) || of.key().endsWith("/")) {
                abort(client, new ObjectName(of.bucket(), key), upload);
            }
        }
    }

    /**
     * Lists the unfinished uploads with a key prefix. Returns none if listing is denied, as is
     * usual for an Iceberg catalog's credentials. The bucket's lifecycle rule then removes them.
     */
    public static List<XmlElement> uploads(S3Client client, ObjectName prefix) throws IOException {
        List<XmlElement> uploads = new ArrayList<>();
        Map<String, String> query = new HashMap<>(Map.of("uploads", "", "prefix", prefix.key()));
        while (true) {
            S3Response list =
                    client.send(
                            S3Request.of("GET", new ObjectName(prefix.bucket(), "")).with(query));
            if (list.denied()) {
                return uploads;
            }
            // MinIO treats a prefix as a whole key (minio/minio#20989).
            if (client.isMinio() && prefix.key().endsWith("/") && query.remove("prefix") != null) {
                continue;
            }
            XmlElement page = list.orThrow().xml();
            page.all("Upload").stream()
                    .filter(it -> it.text("Key").startsWith(prefix.key()))
                    .forEach(uploads::add);
            Map<String, String> next =
                    Map.of(
                            "key-marker",
                            page.text("NextKeyMarker"),
                            "upload-id-marker",
                            page.text("NextUploadIdMarker"));
            if (!page.text("IsTruncated").equals("true")
                    || query.entrySet().containsAll(next.entrySet())) {
                return uploads;
            }
            query.putAll(next);
        }
    }

    private static void abort(S3Client client, ObjectName object, XmlElement upload)
            throws IOException {
        delete(
                client,
                S3Request.of("DELETE", object).with(Map.of("uploadId", upload.text("UploadId"))));
    }

    /** Removes an object if it exists. */
    public static void remove(S3Client client, ObjectName object) throws IOException {
        delete(client, S3Request.of("DELETE", object));
    }

    private static void delete(S3Client client, S3Request delete) throws IOException {
        S3Response answer = client.send(delete);
        if (answer.status() != 404) {
            answer.orThrow();
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
