package io.runink.cli.access;

import io.runink.api.secret.SecretProvider;
import io.runink.cli.command.HelpOption;
import io.runink.cli.command.PageOptions;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Table;
import io.runink.service.access.SecretService;
import io.runink.service.access.SecretService.Detokenize;
import io.runink.service.access.SecretService.DetokenizedValues;
import io.runink.service.access.SecretService.PutSecret;
import io.runink.service.access.SecretService.RemovedSecret;
import io.runink.service.access.SecretService.RotateSecrets;
import io.runink.service.access.SecretService.RotatedSecrets;
import io.runink.service.access.SecretService.SecretList;
import io.runink.service.access.SecretService.SecretName;
import io.runink.service.access.SecretService.SecretQuery;
import io.runink.service.access.SecretService.SecretSummary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages secrets and reverses tokens. No subcommand prints a secret. */
@Command(
        name = "secrets",
        addMethodSubcommands = false,
        description = "Manage the passwords, tokens and keys that a herd's steps use.",
        synopsisSubcommandLabel = "(put | list | rotate | remove | detokenize)",
        footerHeading = "%nExample:%n",
        footer = "  runi secrets put warehouse-password < password.txt")
public final class SecretsCommand {

    /** Limits the input of {@code detokenize} to a few hundred thousand tokens. */
    private static final int TOKENS_BYTES_MAX = 16 << 20;

    @Mixin HelpOption help = new HelpOption();

    private final Session session;

    public SecretsCommand(Session session) {
        this.session = session;
    }

    private SecretService service() {
        return session.need(SecretService.class);
    }

    static final class HerdOption {
        @Option(
                names = "--herd",
                paramLabel = "H",
                defaultValue = "",
                description = "Herd name. Optional if there is only one herd.")
        String herd = "";
    }

    @Command(
            name = "put",
            description = {
                "Store a secret from standard input or a hidden prompt, replacing any previous"
                        + " value.",
                "",
                "A trailing newline is removed."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi secrets put warehouse-password",
                "  runi secrets put warehouse-key --herd finance < key.pem"
            })
    int put(
            @Mixin StandardOptions standard,
            @Mixin HerdOption owner,
            @Parameters(
                            paramLabel = "NAME",
                            description = "Name by which steps refer to the secret.")
                    String name) {
        byte[] value = value();
        try {
            SecretSummary secret =
                    service().put(session.caller(), new PutSecret(owner.herd, name, value));
            return answer(
                    secret,
                    "Stored secret '%s' of herd '%s' as version %d."
                            .formatted(name, secret.herd(), secret.version()));
        } finally {
            Arrays.fill(value, (byte) 0);
        }
    }

    private int answer(Record response, String text) {
        return session.answer(response, text);
    }

    /** Reads the value as bytes, because a string could not be wiped. */
    private byte[] value() {
        byte[] read;
        try {
            read = session.in().readNBytes(SecretProvider.VALUE_BYTES_MAX + 3);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        int end = read.length;
        end -= end > 0 && read[end - 1] == '\n' ? 1 : 0;
        end -= end > 0 && end < read.length && read[end - 1] == '\r' ? 1 : 0;
        byte[] value = Arrays.copyOf(read, end);
        Arrays.fill(read, (byte) 0);
        return value;
    }

    @Command(
            name = "list",
            description = "List names and versions; values are never shown.",
            footer = "  runi secrets list")
    int list(
            @Mixin StandardOptions standard,
            @Option(
                            names = "--herd",
                            paramLabel = "H",
                            defaultValue = "",
                            description = "Only secrets of this herd.")
                    String herd,
            @Mixin PageOptions part) {
        SecretList list = service().list(session.caller(), new SecretQuery(herd, part.request()));
        return session.answer(list, () -> print(list));
    }

    private void print(SecretList list) {
        if (list.secrets().isEmpty()) {
            session.console().line("No secrets yet. Add one with 'runi secrets put NAME'.");
            return;
        }
        Table table = new Table("HERD", "SECRET", " VERSION");
        list.secrets()
                .forEach(it -> table.row(it.herd(), it.name(), Integer.toString(it.version())));
        table.print(session.console().out(), "");
    }

    @Command(
            name = "rotate",
            description = {
                "Re-encrypt all secrets of a herd with a new key, without interrupting steps.",
                "",
                "The new key is encrypted with the newest master key, which is the first line of"
                        + " the key file."
            },
            footer = "  runi secrets rotate --herd finance")
    int rotate(@Mixin StandardOptions standard, @Mixin HerdOption owner) {
        RotatedSecrets rotated = service().rotate(session.caller(), new RotateSecrets(owner.herd));
        String count = session.console().numbers().count(rotated.sealed(), "secret");
        return answer(rotated, "Re-encrypted %s of herd '%s'.".formatted(count, rotated.herd()));
    }

    @Command(
            name = "detokenize",
            description = {
                "Convert tokens back to their original values. The key is never shown.",
                "",
                "Requires permission to write the secret KEY.opened. Each use increments that"
                        + " secret's version."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi secrets detokenize people tok_gsgBDvOqaNTJYDo8Ww",
                "  runi secrets detokenize people < tokens.txt"
            })
    int detokenize(
            @Mixin StandardOptions standard,
            @Mixin HerdOption owner,
            @Parameters(
                            index = "0",
                            paramLabel = "KEY",
                            description = "Name of the secret that generated the tokens.")
                    String key,
            @Parameters(
                            index = "1..*",
                            paramLabel = "TOKEN",
                            description = "Tokens (default: one per line from standard input).")
                    List<String> given) {
        Detokenize request = new Detokenize(owner.herd, key, given == null ? lines() : given);
        DetokenizedValues result = service().detokenize(session.caller(), request);
        return session.answer(result, () -> result.values().forEach(session.console()::line));
    }

    private List<String> lines() {
        try {
            byte[] all = session.in().readNBytes(TOKENS_BYTES_MAX);
            return new String(all, StandardCharsets.UTF_8)
                    .lines()
                    .filter(it -> !it.isBlank())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Command(
            name = "remove",
            description = "Remove a secret. Steps that start later no longer receive it.",
            footer = "  runi secrets remove warehouse-password")
    int remove(
            @Mixin StandardOptions standard,
            @Mixin HerdOption owner,
            @Parameters(paramLabel = "NAME", description = "Which.") String name) {
        RemovedSecret removed =
                service().remove(session.caller(), new SecretName(owner.herd, name));
        return answer(removed, "Removed secret '" + name + "' of herd '" + removed.herd() + "'.");
    }
}
