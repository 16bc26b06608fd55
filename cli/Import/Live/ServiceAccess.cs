using GitOpsKafka.Core.Connections;

namespace GitOpsKafka.Cli.Import.Live;

/// <summary>The connection to a REST API, and the files that it was read from. Immutable.</summary>
/// <param name="Prefix">The first word of its options, such as <c>registry</c>.</param>
/// <param name="Server">What the server is called, such as "the schema registry".</param>
internal sealed record ServiceAccess(
    string Prefix,
    string Server,
    ResolvedHttpConnection Connection,
    PkiFile? Ca,
    PkiFile? Certificate
);
