import io.runink.api.Contract;
import io.runink.api.Required;

class Pets {
    @Contract(id = "pet", version = "1.0.0", owner = "me")
    record Pet(@Required String id, String name) {}
}
