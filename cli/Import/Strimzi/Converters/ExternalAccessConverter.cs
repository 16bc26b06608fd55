using System.Net;
using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>
/// Converts the <c>configuration</c> of an external listener. While both clusters run in one Kubernetes cluster, the
/// new cluster must not claim Strimzi's host names and node ports, because it would take over the traffic of the
/// clients.
/// </summary>
internal sealed class ExternalAccessConverter(ConversionOptions options, InputField configuration, NodeConverter nodes)
{
    private const string BrokerId = "{id}";
    private const string InUseReason = "Strimzi's listener still uses this address";

    private InputField Bootstrap => configuration["bootstrap"];

    private ImmutableArray<InputField> Brokers => configuration["brokers"].Items();

    /// <summary>Whether the bootstrap address and every new broker get a host name.</summary>
    public bool HasIngressHosts =>
        Bootstrap["host"].Exists
        && (
            FindBrokerHost("host") is not null
            || nodes.BrokerIds.All(id => Brokers.Any(broker => NewIdOf(broker) == id && broker["host"].Exists))
        );

    public JsonObject? Convert(bool isIngress)
    {
        var host = isIngress ? "host" : "advertisedHost";
        var bootstrapHost = isIngress
            ? Bootstrap["host"]
            : Bootstrap["alternativeNames"].Items().FirstOrDefault() ?? InputField.Absent;
        var json = Json.Object(
            ("bootstrapHost", ConvertHost(bootstrapHost.Text, [bootstrapHost])),
            ("brokerHost", ConvertBrokerHost(host)),
            ("advertisedPort", ConvertShared("advertisedPort")),
            ("nodePort", ConvertAddress(Bootstrap["nodePort"])),
            ("brokerNodePort", ConvertBrokerNodePort()),
            ("addressType", configuration["preferredNodePortAddressType"].Copy()),
            ("class", configuration["class"].Copy()),
            ("sourceRanges", configuration["loadBalancerSourceRanges"].Copy()),
            ("annotations", ConvertBrokerAnnotations()),
            ("bootstrapAnnotations", ConvertAnnotations(Bootstrap["annotations"])),
            ("certificateAndKey", configuration["brokerCertChainAndKey"].Copy()),
            ("loadBalancerIP", ConvertAddress(Bootstrap["loadBalancerIP"])),
            ("parentRefs", Json.List(configuration["parentRefs"].Items().Select(ConvertParent)))
        );
        if (Json.List(Brokers.Select(broker => ConvertRemainder(broker, host))) is { } overrides)
            json = (json ?? []).With(("brokers", overrides));
        configuration["brokers"].Drop("the new listener has no value for this broker");
        foreach (var broker in Brokers)
            broker["broker"].CarryTo(broker[host].Exists ? json?["brokerHost"] : json?["brokerNodePort"]);

        return json;
    }

    /// <summary>Converts the values of one broker that the fields for all brokers do not express.</summary>
    private JsonObject? ConvertRemainder(InputField broker, string host)
    {
        if (NewIdOf(broker) is not { } id)
            return null;
        var json = Json.Object(
            ("host", ConvertHost(Remaining(broker[host]).Text, [broker[host]])),
            ("advertisedPort", Remaining(broker["advertisedPort"]).Copy()),
            ("nodePort", ConvertAddress(Remaining(broker["nodePort"]))),
            ("loadBalancerIP", ConvertAddress(broker["loadBalancerIP"])),
            (
                "annotations",
                Json.Map(broker["annotations"].Entries().Where(entry => Remaining(entry).Exists), ConvertAnnotation)
            )
        );
        return json?.With(("id", broker["broker"].CarryTo<JsonNode>(id)));

        static InputField Remaining(InputField field) =>
            field is { Outputs.Count: 0, DropReason: null } ? field : InputField.Absent;
    }

    /// <summary>The brokers keep their IDs if the new cluster has all of them, and otherwise their order.</summary>
    private int? NewIdOf(InputField broker)
    {
        var ids = Brokers.Select(other => other["broker"].Integer).OfType<int>().Distinct().Order().ToList();
        if (broker["broker"].Integer is not { } id || Brokers.First(other => other["broker"].Integer == id) != broker)
            return null;
        if (!ids.Except(nodes.BrokerIds).Any())
            return id;
        return ids.IndexOf(id) < nodes.BrokerIds.Count ? nodes.BrokerIds[ids.IndexOf(id)] : null;
    }

    private JsonNode? ConvertAddress(InputField address) =>
        options.IsSideBySide ? address.Drop(InUseReason) : address.Copy();

    private static JsonNode? ConvertParent(InputField parent)
    {
        if (parent["kind"].Text is not (null or "Gateway"))
            return parent.Drop("the parent of a route must be a Gateway");
        var json = Json.Copy(parent, "name", "namespace", "sectionName");
        return parent["group"].CarryTo(parent["kind"].CarryTo(json));
    }

    /// <summary>Adds the name suffix to the first label of a host name.</summary>
    private JsonNode? ConvertHost(string? host, IEnumerable<InputField> sources)
    {
        if (host is null)
            return null;
        var converted = host.Insert(host.Contains('.') ? host.IndexOf('.') : host.Length, options.NameSuffix);
        var isAddress = IPAddress.TryParse(host, out _);
        JsonNode? json = isAddress && options.IsSideBySide ? null : (JsonNode)converted;
        foreach (var source in sources)
        {
            if (options.IsSideBySide)
                source.Drop(isAddress ? InUseReason : $"{InUseReason}, so the new listener uses {converted}");
            else
                source.CarryTo(json);
        }

        return json;
    }

    private JsonNode? ConvertBrokerHost(string name) =>
        ConvertHost(
            FindBrokerHost(name),
            UsesOnlyOwnHosts(name) ? Brokers.Select(broker => broker[name]) : [configuration[$"{name}Template"]]
        );

    /// <summary>Strimzi applies a template to the brokers that have no host of their own.</summary>
    private bool UsesOnlyOwnHosts(string name) =>
        Brokers.Count(broker => broker[name].Exists) is > 0 and var count
        && (!configuration[$"{name}Template"].Exists || count >= nodes.BrokerIds.Count);

    /// <summary>Returns the pattern that the hosts of all brokers match, or null if there is none.</summary>
    private string? FindBrokerHost(string name)
    {
        if (UsesOnlyOwnHosts(name))
        {
            return PatternsOf(Brokers[0], name)
                .FirstOrDefault(pattern => Brokers.All(broker => PatternsOf(broker, name).Contains(pattern)));
        }

        var template = configuration[$"{name}Template"].Text;
        return
            template?.Replace("{nodeId}", BrokerId, StringComparison.Ordinal) is { } host
            && !host.Contains("{nodePodName}", StringComparison.Ordinal)
            ? host
            : null;
    }

    /// <summary>
    /// Returns the host with the placeholder in place of each occurrence of the broker ID, last first.
    /// </summary>
    private static IEnumerable<string> PatternsOf(InputField broker, string name) =>
        broker[name].Text is { } host && broker["broker"].Text is { } id
            ? from index in Enumerable.Range(0, host.Length).Reverse()
            where host.AsSpan(index).StartsWith(id, StringComparison.Ordinal)
            select host.Remove(index, id.Length).Insert(index, BrokerId)
            : [];

    private JsonNode? ConvertBrokerNodePort()
    {
        var ports = Brokers.OrderBy(broker => broker["broker"].Integer).Select(broker => broker["nodePort"]).ToList();
        if (options.IsSideBySide)
        {
            ports.ForEach(port => port.Drop(InUseReason));
            return null;
        }

        JsonNode? json = nodes.PooledBrokerIds is { } pooledIds ? FindPooledBasePort(pooledIds) : FindFirstPort(ports);
        ports.ForEach(port => port.CarryTo(json));
        return json;
    }

    private static int? FindFirstPort(List<InputField> ports) =>
        ports is [{ Integer: { } first }, ..] && !ports.Where((port, i) => port.Integer != first + i).Any()
            ? first
            : null;

    /// <summary>Keeps the ports only if every broker keeps its ID, and all ports are one base plus that ID.</summary>
    private int? FindPooledBasePort(IReadOnlySet<int> ids)
    {
        var bases = Brokers.Select(broker => broker["nodePort"].Integer - broker["broker"].Integer).Distinct().ToList();
        var keepsIds = ids.SetEquals(Brokers.Select(broker => broker["broker"].Integer ?? -1));
        return bases is [> 0 and var basePort] && keepsIds ? basePort : null;
    }

    /// <summary>
    /// Converts the annotations that all brokers have, such as those that keep a load balancer private.
    /// </summary>
    private JsonObject? ConvertBrokerAnnotations()
    {
        if (configuration["perBrokerAnnotationsTemplate"] is { Exists: true } template)
            return ConvertAnnotations(template);
        var first = Brokers.FirstOrDefault() ?? InputField.Absent;
        var shared = first["annotations"]
            .Entries()
            .Where(entry => Brokers.All(broker => broker["annotations"][entry.Name].Text == entry.Text));
        var json = Json.Map(shared, ConvertAnnotation);
        foreach (var broker in Brokers)
            broker["annotations"].CarryWhereEqualTo(first["annotations"]);
        return json;
    }

    private JsonObject? ConvertAnnotations(InputField annotations) =>
        Json.Map(annotations.Entries(), ConvertAnnotation);

    private JsonNode? ConvertAnnotation(InputField annotation)
    {
        if (options.IsSideBySide && annotation.Name.EndsWith("hostname", StringComparison.Ordinal))
            return annotation.Drop(InUseReason);
        if (annotation.Text?.Contains("{nodePodName}", StringComparison.Ordinal) == true)
            return annotation.Drop("an annotation can contain the broker ID, but not the pod name");
        return annotation.Copy() is null
            ? null
            : annotation.As(annotation.Text?.Replace("{nodeId}", BrokerId, StringComparison.Ordinal));
    }

    /// <summary>Converts a field that has the same value for all brokers.</summary>
    private JsonNode? ConvertShared(string name)
    {
        if (Brokers.IsEmpty || Brokers.Any(broker => broker[name].Text != Brokers[0][name].Text))
            return null;
        var json = Brokers[0][name].Copy();
        foreach (var broker in Brokers)
            broker[name].CarryTo(json);
        return json;
    }
}
