namespace GitOpsKafka.Cli.Simulation.Kubernetes.Apply;

/// <summary>One entry of <c>metadata.managedFields</c>. Immutable.</summary>
internal sealed record ManagedFieldsEntry(FieldManager Manager, string ApiVersion, DateTimeOffset Time, FieldSet Fields)
{
    public bool IsEquivalentTo(ManagedFieldsEntry other) =>
        Manager == other.Manager && ApiVersion == other.ApiVersion && Fields.SetEquals(other.Fields);

    public static ManagedFieldsEntry Read(JsonObject json) =>
        new(
            new FieldManager(
                json["manager"]!.GetValue<string>(),
                json["operation"]!.GetValue<string>(),
                json["subresource"]?.GetValue<string>() ?? ""
            ),
            json["apiVersion"]!.GetValue<string>(),
            DateTimeOffset.Parse(json["time"]!.GetValue<string>(), CultureInfo.InvariantCulture),
            FieldSet.Read(json["fieldsV1"]!.AsObject())
        );

    public JsonObject Write()
    {
        var json = new JsonObject
        {
            ["manager"] = Manager.Name,
            ["operation"] = Manager.Operation,
            ["apiVersion"] = ApiVersion,
            ["time"] = Timestamps.Format(Time),
            ["fieldsType"] = "FieldsV1",
            ["fieldsV1"] = Fields.Write(),
        };
        if (Manager.Subresource.Length > 0)
            json["subresource"] = Manager.Subresource;
        return json;
    }
}

/// <summary>
/// Identifies a field manager. Applies, updates and subresource writes under the same name own their fields separately.
/// Immutable.
/// </summary>
/// <param name="Operation"><c>Apply</c> or <c>Update</c>.</param>
/// <param name="Subresource">Empty, <c>status</c> or <c>scale</c>.</param>
internal sealed record FieldManager(string Name, string Operation, string Subresource)
{
    public const string Apply = "Apply";

    public const string Update = "Update";
}
