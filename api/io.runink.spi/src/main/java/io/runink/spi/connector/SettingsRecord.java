package io.runink.spi.connector;

import io.runink.api.plugin.ConfigKey;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Locale;
import java.util.Map;

/** Converts settings, which are passed as named strings, to a plugin's settings record. */
public final class SettingsRecord {

    private SettingsRecord() {}

    /** Creates the record, using the default for each missing key. */
    public static <R extends Record> R of(Class<R> type, Map<String, String> configuration) {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            values[i] = value(components[i], configuration);
        }
        try {
            Constructor<R> constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(
                    type.getSimpleName() + " rejected its settings: " + e.getCause(), e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot instantiate " + type, e);
        }
    }

    private static Object value(RecordComponent component, Map<String, String> configuration) {
        Setting setting = component.getAnnotation(Setting.class);
        boolean small = component.getType() == int.class;
        if (setting == null || !(small || component.getType() == long.class)) {
            throw new IllegalArgumentException(
                    "'"
                            + component.getName()
                            + "' is not a setting, expected an int or a long with @Setting");
        }
        String name = key(component.getName());
        long value =
                new ConfigKey(
                                name,
                                setting.standard(),
                                setting.min(),
                                setting.max(),
                                setting.value())
                        .value(configuration);
        if (small) {
            return Math.toIntExact(value);
        }
        return value;
    }

    /** Returns the setting's name: {@code batchRows} becomes {@code batch-rows}. */
    private static String key(String component) {
        return component.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }
}
