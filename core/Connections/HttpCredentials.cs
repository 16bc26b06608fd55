namespace GitOpsKafka.Core.Connections;

/// <summary>
/// The source of an <c>Authorization</c> header. A closed hierarchy. Immutable. Its string form contains no
/// credentials.
/// </summary>
public closed record HttpCredentials
{
    public sealed override string ToString() => GetType().Name;

    public sealed record Basic(string User, SensitiveText Password) : HttpCredentials;

    public sealed record Bearer(SensitiveText Token) : HttpCredentials;

    /// <summary>Bearer tokens from the client credentials grant.</summary>
    public sealed record OAuth(SaslSettings.OAuth Client) : HttpCredentials
    {
        /// <summary>
        /// The header that carries each supported extension. Source: <c>RestService</c> in Confluent's registry client.
        /// </summary>
        public static IReadOnlyDictionary<string, string> ExtensionHeaders { get; } =
            new Dictionary<string, string>(StringComparer.Ordinal)
            {
                ["logicalCluster"] = "target-sr-cluster",
                ["identityPoolId"] = "Confluent-Identity-Pool-Id",
            };
    }
}
