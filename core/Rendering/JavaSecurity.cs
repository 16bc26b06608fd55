namespace GitOpsKafka.Core.Rendering;

/// <summary>
/// The security properties of a node's JVM, which shorten DNS caching. By default, Java caches an address for 30
/// seconds and a failed lookup for 10 seconds. A node's address changes with every restart, and its name does not
/// resolve until its pod exists. Source: https://docs.oracle.com/en/java/javase/21/core/java-networking.html.
/// </summary>
internal static class JavaSecurity
{
    public const string File = "java.security";

    public const string Text = """
        networkaddress.cache.ttl=5
        networkaddress.cache.negative.ttl=0

        """;
}
