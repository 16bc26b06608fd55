namespace GitOpsKafka.Core.Objects;

/// <summary>
/// The status of a live object, read without parsing the rest of the object. It has the fields of Kubernetes' own kinds
/// and those that several of our kinds share. A module adds its fields as extension properties. A missing field is null,
/// empty or 0. Immutable.
/// </summary>
public readonly struct LiveStatus(JsonElement? json)
{
    public JsonElement? Json => json;

    public IEnumerable<LiveCondition> Conditions => Items("conditions").Select(entry => new LiveCondition(entry));

    /// <summary>The last applied commit of a resource, or the active commit of a source.</summary>
    public string? Commit => Text("commit");

    /// <summary>The last commit of a source whose changes were all applied.</summary>
    public string? AppliedCommit => Text("appliedCommit");

    public string? Url => Text("url");

    /// <summary>The number of pods of a workload. Kubernetes omits each count that is 0.</summary>
    public int Replicas => Number("replicas") ?? 0;

    public int ReadyReplicas => Number("readyReplicas") ?? 0;

    public int UpdatedReplicas => Number("updatedReplicas") ?? 0;

    public string? CurrentRevision => Text("currentRevision");

    public string? UpdateRevision => Text("updateRevision");

    public string? Phase => Text("phase");

    public string? HostIp => Text("hostIP");

    public IEnumerable<JsonElement> Containers => Items("containerStatuses");

    public IEnumerable<JsonElement> InitContainers => Items("initContainerStatuses");

    /// <summary>The addresses of a Service's load balancer. Each entry's host name precedes its IP address.</summary>
    public IEnumerable<string> LoadBalancerAddresses =>
        (json?.At("loadBalancer", "ingress"))
            .Items()
            .SelectMany(ingress => new[] { ingress.Text("hostname"), ingress.Text("ip") })
            .OfType<string>();

    /// <summary>The actual size of a PVC.</summary>
    public Quantity? Capacity => json?.At("capacity", "storage") is { } size ? Quantity.Parse(size.ToString()) : null;

    public string? Text(string name) => json?.Text(name);

    public int? Number(string name) =>
        Field(name) is { ValueKind: JsonValueKind.Number } number ? number.GetInt32() : null;

    public IEnumerable<JsonElement> Items(string name) => Field(name).Items();

    /// <exception cref="JsonException">The field does not match the type.</exception>
    public T? Read<T>(string name)
        where T : class => Field(name)?.Deserialize<T>(ResourceJson.Options);

    public JsonElement? Field(string name) => json?.At(name);
}
