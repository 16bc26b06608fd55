namespace GitOpsKafka.Core.Objects;

/// <summary>An entry of <c>status.conditions</c>, read without parsing its object. Missing text is empty.</summary>
public readonly struct LiveCondition(JsonElement json)
{
    public string Type => Text("type");

    public string Status => Text("status");

    public string Reason => Text("reason");

    public string Message => Text("message");

    public ConditionDetails? Details =>
        json.At(ConditionDetails.Field)?.Deserialize<ConditionDetails>(ResourceJson.Options);

    /// <summary>The last transition time as it is written, which identifies one occurrence of the condition.</summary>
    public string SinceText => Text("lastTransitionTime");

    public DateTimeOffset? Since => Field("lastTransitionTime")?.GetDateTimeOffset();

    public bool HasType(string type) => Field("type")?.ValueEquals(type) == true;

    public bool HasStatus(string status) => Field("status")?.ValueEquals(status) == true;

    private string Text(string name) => Field(name)?.GetString() ?? "";

    private JsonElement? Field(string name) =>
        json.At(name) is { ValueKind: JsonValueKind.String } value ? value : null;
}
