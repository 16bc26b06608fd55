using System.Collections.Immutable;
using System.Net;
using System.Text.Json.Nodes;
using GitOpsKafka.Import.Strimzi.Input;

namespace GitOpsKafka.Import.Strimzi.Converters;

/// <summary>
/// Converts the <c>configuration</c> of an external listener. While both clusters run in one Kubernetes cluster, the
/// new cluster must not claim Strimzi's host names and node ports, because it would take over the traffic of the
/// clients.
/// </summary>
/// <param name="pooledIds">The IDs of the new brokers if the cluster has <c>spec.brokerPools</c>.</param>
internal sealed class ExternalAccessConverter(
    ConversionOptions options,
    InputField configuration,
    IReadOnlySet<int>? pooledIds
)
{
    private const string BrokerId = "{id}";
    private const string InUseReason = "Strimzi's listener still uses this address";

    private InputField Bootstrap => configuration["bootstrap"];

    private ImmutableArray<InputField> Brokers => configuration["brokers"].Items();

    /// <summary>Whether the host names can be expressed as a bootstrap host and a pattern for the brokers.</summary>
    public bool HasIngressHosts => Bootstrap["host"].Exists && FindBrokerHost("host") is not null;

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
            ("nodePort", options.IsSideBySide ? Bootstrap["nodePort"].Drop(InUseReason) : Bootstrap["nodePort"].Copy()),
            ("brokerNodePort", ConvertBrokerNodePort()),
            ("addressType", configuration["preferredNodePortAddressType"].Copy()),
            ("class", configuration["class"].Copy()),
            ("sourceRanges", configuration["loadBalancerSourceRanges"].Copy()),
            ("annotations", ConvertBrokerAnnotations()),
            ("bootstrapAnnotations", ConvertAnnotations(Bootstrap["annotations"])),
            ("certificateAndKey", configuration["brokerCertChainAndKey"].Copy())
        );
        configuration["brokers"].Drop("the brokers of a listener share their settings, with {id} for the broker ID");
        foreach (var broker in Brokers)
            broker["broker"].CarryTo(broker[host].Exists ? json?["brokerHost"] : json?["brokerNodePort"]);

        return json;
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
            Brokers.Any(broker => broker[name].Exists)
                ? Brokers.Select(broker => broker[name])
                : [configuration[$"{name}Template"]]
        );

    /// <summary>Returns the pattern that the hosts of all brokers match, or null if there is none.</summary>
    private string? FindBrokerHost(string name)
    {
        if (Brokers.Any(broker => broker[name].Exists))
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

        if (pooledIds is not null)
            return ConvertPooledNodePorts(pooledIds, ports);
        if (ports is not [{ Integer: { } first }, ..] || ports.Where((port, i) => port.Integer != first + i).Any())
            return null;
        JsonNode json = first;
        ports.ForEach(port => port.CarryTo(json));
        return json;
    }

    /// <summary>Keeps the ports only if every broker keeps its ID, and all ports are one base plus that ID.</summary>
    private JsonNode? ConvertPooledNodePorts(IReadOnlySet<int> ids, List<InputField> ports)
    {
        var bases = Brokers.Select(broker => broker["nodePort"].Integer - broker["broker"].Integer).Distinct().ToList();
        if (bases is [> 0 and { } basePort] && ids.SetEquals(Brokers.Select(broker => broker["broker"].Integer ?? -1)))
        {
            JsonNode json = basePort;
            ports.ForEach(port => port.CarryTo(json));
            return json;
        }

        foreach (var port in ports)
            port.Drop("a fixed port is brokerNodePort plus the new broker ID, so Kubernetes assigns the ports instead");
        return null;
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
