namespace GitOpsKafka.Tests.Integration.Generated;

/// <summary>A real server that a history writes to. It is observed without the product's clients.</summary>
internal interface IRealServer
{
    /// <summary>The start of the names of its objects in a snapshot, such as <c>kafka/kafka.test/</c>.</summary>
    string Prefix { get; }

    /// <summary>Returns the writes so far, including those of earlier histories.</summary>
    IEnumerable<ServerWrite> ReadWrites();

    /// <summary>Returns the objects by their names after <see cref="Prefix"/>.</summary>
    Task<Dictionary<string, JsonNode>> ReadObjectsAsync();
}
