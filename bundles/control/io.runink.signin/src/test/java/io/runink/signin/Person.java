package io.runink.signin;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A user with a separate browser, who follows links and fills in the provider's forms. */
final class Person implements AutoCloseable {

    /** More pages than any flow of the provider has. */
    private static final int PAGES_MAX = 20;

    private static final Pattern FORM = Pattern.compile("<form[^>]* action=\"([^\"]+)\"");
    private static final Pattern FIELD = Pattern.compile("<input([^>]*)>");
    private static final Pattern NAME = Pattern.compile(" name=\"([^\"]+)\"");
    private static final Pattern VALUE = Pattern.compile(" value=\"([^\"]*)\"");

    /** Browsers send secure cookies to loopback over plain HTTP too; Java's manager does not. */
    private static final class LoopbackCookies extends CookieManager {

        @Override
        public void put(URI uri, Map<String, List<String>> headers) throws IOException {
            Map<String, List<String>> plain = new HashMap<>(headers);
            plain.replaceAll((_, values) ->
                    values.stream().map(it -> it.replaceAll("(?i); ?secure", "")).toList());
            super.put(uri, plain);
        }
    }

    private final String name;
    private final HttpClient browser =
            HttpClient.newBuilder().cookieHandler(new LoopbackCookies()).build();

    Person(String name) {
        this.name = name;
    }

    /**
     * Continues until the provider redirects elsewhere or shows no more forms; returns the final
     * URI.
     */
    URI follow(URI start) throws IOException, InterruptedException {
        URI at = start;
        HttpRequest request = HttpRequest.newBuilder(at).build();
        for (int i = 0; i < PAGES_MAX; i++) {
            HttpResponse<String> page = browser.send(request, HttpResponse.BodyHandlers.ofString());
            String next = page.headers().firstValue("location").orElse("");
            if (!next.isEmpty()) {
                at = at.resolve(next);
                if (!at.getAuthority().equals(start.getAuthority())) {
                    return at;
                }
                request = HttpRequest.newBuilder(at).build();
                continue;
            }
            Matcher form = FORM.matcher(page.body());
            if (!form.find()) {
                return at;
            }
            at = at.resolve(form.group(1).replace("&amp;", "&"));
            request =
                    HttpRequest.newBuilder(at)
                            .header("content-type", "application/x-www-form-urlencoded")
                            .POST(HttpRequest.BodyPublishers.ofString(filledIn(page.body())))
                            .build();
        }
        throw new IOException("no end of pages at " + at);
    }

    private String filledIn(String page) {
        List<String> fields = new ArrayList<>();
        Matcher field = FIELD.matcher(page);
        while (field.find()) {
            Matcher key = NAME.matcher(field.group(1));
            Matcher value = VALUE.matcher(field.group(1));
            if (key.find()) {
                String filled = value.find() ? value.group(1) : "";
                fields.add(key.group(1) + "=" + encoded(filled.isEmpty() ? name : filled));
            }
        }
        // The button "Yes, sign me out".
        fields.add("logout=yes");
        return String.join("&", fields);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        browser.close();
    }
}
