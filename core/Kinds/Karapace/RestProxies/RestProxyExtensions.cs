namespace GitOpsKafka.Core.Kinds.Karapace.RestProxies;

/// <summary>Adds the members of this module to the generic types.</summary>
public static class RestProxyExtensions
{
    extension(ResourceKinds)
    {
        /// <summary>The resource type of RestProxy.</summary>
        public static ResourceType Proxies => RestProxyKind.Instance.Type;
    }
}
