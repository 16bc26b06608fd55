namespace GitOpsKafka.Core.Kinds.Sources;

/// <summary>Adds the members of this module to the generic types.</summary>
public static class SourceExtensions
{
    extension(ResourceKinds)
    {
        /// <summary>The resource type of GitSource.</summary>
        public static ResourceType Sources => SourceKind.Instance.Type;
    }
}
