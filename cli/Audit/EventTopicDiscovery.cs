using System.Collections.Frozen;
using System.Net;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Queries.Audit;
using Microsoft.Extensions.Configuration;

namespace GitOpsKafka.Cli.Audit;

/// <summary>
/// Finds the event topic of an installation and the credentials for it. The credentials stay in memory. Not
/// thread-safe.
/// </summary>
/// <param name="warn">Reports configuration that cannot be used on this machine.</param>
internal sealed class EventTopicDiscovery(IKubernetesApi kubernetes, Action<string> warn)
{
    /// <summary>
    /// The librdkafka properties that are copied from the cluster. Others can load a library, run a command or read a
    /// file, which the administrators of a cluster must not be able to do on this machine.
    /// </summary>
    private static readonly FrozenSet<string> CopiedProperties = FrozenSet.Create(
        StringComparer.Ordinal,
        "aws.access.key.id",
        "aws.region",
        "aws.secret.access.key",
        "aws.session.token",
        "enable.ssl.certificate.verification",
        "https.ca.pem",
        "sasl.mechanism",
        "sasl.mechanisms",
        "sasl.oauthbearer.audience",
        "sasl.oauthbearer.client.id",
        "sasl.oauthbearer.client.secret",
        "sasl.oauthbearer.extensions",
        "sasl.oauthbearer.method",
        "sasl.oauthbearer.scope",
        "sasl.oauthbearer.token.endpoint.url",
        "sasl.password",
        "sasl.username",
        "security.protocol",
        "ssl.ca.pem",
        "ssl.certificate.pem",
        "ssl.cipher.suites",
        "ssl.curves.list",
        "ssl.endpoint.identification.algorithm",
        "ssl.key.password",
        "ssl.key.pem",
        "ssl.sigalgs.list"
    );

    /// <summary>The properties that name a file in the worker's pod, and those that take its content instead.</summary>
    private static readonly FrozenDictionary<string, string> InlineProperties = new Dictionary<string, string>(
        StringComparer.Ordinal
    )
    {
        ["https.ca.location"] = "https.ca.pem",
        ["ssl.ca.location"] = "ssl.ca.pem",
        ["ssl.certificate.location"] = "ssl.certificate.pem",
        ["ssl.key.location"] = "ssl.key.pem",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <param name="worker">The StatefulSet of the installation's workers.</param>
    /// <param name="overrides">The user's librdkafka properties, which replace those of the installation.</param>
    /// <exception cref="CommandException">There is no event topic yet, or its credentials are denied.</exception>
    /// <exception cref="KubernetesApiException">The configuration cannot be read.</exception>
    public async Task<EventTopicTarget> DiscoverAsync(
        KubeObject worker,
        IReadOnlyDictionary<string, string> overrides,
        CancellationToken cancellationToken
    )
    {
        var warnings = new List<string>();
        var pod = new WorkerConfiguration(kubernetes, worker, warnings.Add);
        var configuration = await pod.ReadAsync(cancellationToken);
        var bootstrap = configuration["Bus:BootstrapServers"];
        Dictionary<string, string> properties;
        if (string.IsNullOrEmpty(bootstrap) && configuration["EventCluster:Namespace"] is { Length: > 0 } @namespace)
        {
            var endpoint = await FindManagedClusterAsync(@namespace, cancellationToken);
            bootstrap = endpoint.BootstrapServers;
            properties = new Dictionary<string, string>(endpoint.Kafka, StringComparer.Ordinal);
        }
        else
        {
            properties = await ReadPropertiesAsync(pod, configuration, overrides, cancellationToken);
            warnings.ForEach(warn);
        }

        if (string.IsNullOrEmpty(bootstrap))
            throw new CommandException(
                $"the configuration of {worker} has no bootstrap servers; pass --bootstrap-servers"
            );
        return new EventTopicTarget(
            bootstrap,
            configuration["Bus:Topic"] ?? BusOptions.DefaultTopic,
            Merge(properties, overrides)
        );
    }

    private static Dictionary<string, string> Merge(
        Dictionary<string, string> properties,
        IReadOnlyDictionary<string, string> overrides
    )
    {
        // The file of a Java client is complete, and its names would not replace those of librdkafka.
        if (overrides.Keys.Any(SecurityProperties.IsJava))
            properties.Clear();
        // The user's own AWS identity replaces the keys of the installation.
        if (SecurityProperties.UseAmbientIdentity(overrides) || overrides.ContainsKey("aws.access.key.id"))
        {
            foreach (var name in (string[])["aws.access.key.id", "aws.secret.access.key", "aws.session.token"])
                properties.Remove(name);
        }

        foreach (var (name, value) in overrides)
        {
            if (InlineProperties.TryGetValue(name, out var inline))
                properties.Remove(inline);
            properties[name] = value;
        }

        // The broker that the installation names would get a token that is valid for every MSK cluster of the user.
        if (SecurityProperties.UseAmbientIdentity(properties) && !SecurityProperties.UseAmbientIdentity(overrides))
        {
            throw new CommandException(
                "the event topic uses MSK IAM with the AWS identity of its pods; to use your own AWS identity, pass "
                    + "--kafka-config with a file that contains sasl.mechanism=AWS_MSK_IAM"
            );
        }

        return properties;
    }

    private async Task<BusEndpoint> FindManagedClusterAsync(string @namespace, CancellationToken cancellationToken)
    {
        try
        {
            return await EventClusterAccess.FindReaderAsync(kubernetes, @namespace, cancellationToken)
                ?? throw new CommandException(
                    $"the event cluster in the namespace {@namespace} has no credentials for readers yet; "
                        + $"check its progress with 'gitopskafka get clusters,users -n {@namespace}'"
                );
        }
        catch (KubernetesApiException failure) when (failure.Status == HttpStatusCode.Forbidden)
        {
            throw new CommandException(
                $"cannot read the credentials for the event cluster: {failure.Message}; "
                    + "you need the RBAC permission to get this Secret",
                failure
            );
        }
    }

    private async Task<Dictionary<string, string>> ReadPropertiesAsync(
        WorkerConfiguration pod,
        IConfiguration configuration,
        IReadOnlyDictionary<string, string> overrides,
        CancellationToken cancellationToken
    )
    {
        var properties = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var setting in configuration.GetSection("Bus:Kafka").GetChildren())
        {
            if (setting.Value is not { } value || overrides.ContainsKey(setting.Key))
                continue;
            if (CopiedProperties.Contains(setting.Key))
                properties[setting.Key] = value;
            else if (
                InlineProperties.TryGetValue(setting.Key, out var inline)
                && await pod.ReadFileAsync(value, cancellationToken) is { } content
            )
                properties[inline] = content;
            else if (setting.Key.Split('.')[0] is "ssl" or "sasl" or "https")
                warn($"the installation's {setting.Key} is not used on this machine; set it with --kafka-config");
        }

        return properties;
    }
}
