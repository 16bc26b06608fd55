using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli.Import.Live;

/// <summary>Where the resources of a live import belong, and which objects they describe.</summary>
/// <param name="Name">The name of the resources for the cluster, the registry and the Connect cluster.</param>
internal sealed record ImportScope(string Namespace, string Name, ManagementMode Mode, NameFilter Filter)
{
    /// <summary>Returns a reference to the imported server of a kind.</summary>
    public JsonObject ReferenceTo(string kind) => new() { ["kind"] = kind, ["name"] = Name };
}
