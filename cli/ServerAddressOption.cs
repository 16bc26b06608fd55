using System.CommandLine;
using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Cli;

/// <summary>
/// The <c>--kafka-bootstrap</c> flag, which gives the address of a managed server whose Service is not reachable.
/// </summary>
internal sealed class ServerAddressOption(Command command)
{
    private readonly Option<string[]> _option = command.AddOption<string[]>(
        "--kafka-bootstrap",
        "The bootstrap servers of a managed cluster whose Service is not reachable from this machine. For Kafka "
            + "Connect or a schema registry, use KIND/NAMESPACE/NAME=URL. Can be repeated.",
        "NAMESPACE/NAME=HOST:PORT"
    );

    /// <summary>Returns whether an address belongs to a REST API instead of a Kafka cluster.</summary>
    public static bool IsUrl(string address) =>
        address.StartsWith("http://", StringComparison.Ordinal)
        || address.StartsWith("https://", StringComparison.Ordinal);

    /// <summary>Returns the addresses by resource key.</summary>
    /// <param name="subject">
    /// The cluster that the command operates on, if any. An address without a name belongs to this cluster.
    /// </param>
    /// <exception cref="CommandException">An entry is invalid.</exception>
    public Dictionary<string, string> Read(ResourceKey? subject = null)
    {
        var addresses = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var entry in _option.Values)
        {
            var parts = entry.Split('=', 2);
            var key = parts.Length == 1 ? subject : ParseKey(parts[0]);
            if (key is null || parts[^1].Length == 0)
                throw new CommandException($"{_option.Name} {entry}: expected {_option.HelpName}");
            addresses[key.ToString()] = parts[^1];
        }

        return addresses;
    }

    private static ResourceKey? ParseKey(string text) =>
        text.Split('/') switch
        {
            [var @namespace, var name] => ResourceKey.TryOf(KafkaCluster.KindName, @namespace, name),
            [var kind, var @namespace, var name] => ResourceKey.TryOf(KindNames.Get(kind).Type.Kind, @namespace, name),
            _ => null,
        };
}
