namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>One field that differs. A null value means that the field is absent. Immutable.</summary>
/// <param name="Path">
/// The path in the format of field errors, such as <c>spec.brokers.replicas</c>. List entries are identified by their
/// key, as in <c>…containers[name=kafka].image</c>.
/// </param>
public sealed record FieldDelta(string Path, JsonElement? Before, JsonElement? After)
{
    public override string ToString() => $"{Path}: {Format(Before)} → {Format(After)}";

    private static string Format(JsonElement? value) => value is { } present ? present.GetRawText() : "absent";
}
