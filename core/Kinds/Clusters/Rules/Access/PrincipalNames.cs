using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

/// <summary>Recognizes user names that are written in another tool's notation. Pure.</summary>
internal static class PrincipalNames
{
    private const string TypePrefix = "User:";

    private const string CommonNamePrefix = "CN=";

    /// <summary>Explains why no client is likely to authenticate under this name, or returns null.</summary>
    public static string? FindProblem(string name)
    {
        if (name.StartsWith(TypePrefix, StringComparison.OrdinalIgnoreCase))
            return $"becomes the principal {Print.Value(TypePrefix + name)}; remove the prefix \"{TypePrefix}\"";
        if (!name.StartsWith(CommonNamePrefix, StringComparison.OrdinalIgnoreCase))
            return null;

        // Principals.MappingOfClients keeps the whole subject only for these two names.
        var commonName = name[CommonNamePrefix.Length..].Split(',')[0];
        return commonName is Principals.Node or Principals.Operator
            ? null
            : $"matches no certificate, because mTLS listeners use only the common name; use {Print.Value(commonName)}";
    }
}
