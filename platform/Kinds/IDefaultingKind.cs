using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds;

/// <summary>
/// The definition of a kind with defaults that depend on other fields, which the CRD schema cannot express. The
/// mutating webhook adds them to a resource that is created outside Git. See decision 0020.
/// </summary>
public interface IDefaultingKind
{
    /// <summary>Returns the fields to add, each with its JSON pointer (RFC 6901). May be empty.</summary>
    /// <param name="spec">The spec as it was submitted, which shows whether the parent of a field exists.</param>
    IEnumerable<(string Path, JsonNode Value)> MissingDefaultsOf(Resource resource, JsonElement spec);
}
