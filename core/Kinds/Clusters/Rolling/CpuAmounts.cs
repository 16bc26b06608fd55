namespace GitOpsKafka.Core.Kinds.Clusters.Rolling;

/// <summary>The CPU of a container. An amount that the container omits is null. Immutable.</summary>
public sealed record CpuAmounts(Quantity? Request, Quantity? Limit)
{
    /// <summary>Reads the spec or the status of the Kafka container among these containers.</summary>
    internal static CpuAmounts OfKafka(IEnumerable<JsonElement> containers)
    {
        var kafka = containers.FirstOrDefault(container => container.Text("name") == ReservedPodNames.Container);
        return new CpuAmounts(RequestOf(kafka, "cpu"), LimitOf(kafka, "cpu"));
    }

    /// <summary>Kubernetes sets a missing request to the limit in a pod, but not in a template.</summary>
    internal static Quantity? RequestOf(JsonElement container, string resource) =>
        Read(container.At("resources", "requests", resource)) ?? LimitOf(container, resource);

    internal static Quantity? LimitOf(JsonElement container, string resource) =>
        Read(container.At("resources", "limits", resource));

    /// <summary>Ignores the omitted amounts, which a LimitRange may have added to a pod.</summary>
    internal bool IsMetBy(CpuAmounts actual) =>
        (Request is null || Request == actual.Request) && (Limit is null || Limit == actual.Limit);

    /// <summary>Writes the amounts that are not null into the Kafka container among these containers.</summary>
    internal void WriteTo(JsonNode containers)
    {
        var kafka = containers.AsArray().First(container => (string?)container!["name"] == ReservedPodNames.Container)!;
        var resources = kafka["resources"] ??= new JsonObject();
        if (Request is not null)
            (resources["requests"] ??= new JsonObject())["cpu"] = Request.ToString();
        if (Limit is not null)
            (resources["limits"] ??= new JsonObject())["cpu"] = Limit.ToString();
    }

    public override string ToString() =>
        $"CPU request {Request?.ToString() ?? "none"}" + (Limit is null ? "" : $" and limit {Limit}");

    private static Quantity? Read(JsonElement? amount) => amount is { } value ? Quantity.Parse(value.ToString()) : null;
}
