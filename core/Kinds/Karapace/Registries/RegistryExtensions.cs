namespace GitOpsKafka.Core.Kinds.Karapace.Registries;

/// <summary>Adds the members of this module to the generic types.</summary>
public static class RegistryExtensions
{
    extension(ResourceKinds)
    {
        /// <summary>The resource type of SchemaRegistry.</summary>
        public static ResourceType Registries => RegistryKind.Instance.Type;
    }

    extension(ObservedState observed)
    {
        /// <summary>
        /// The state of each schema registry that responded. A missing registry is unknown, so only its Schema
        /// resources are planned.
        /// </summary>
        public ImmutableDictionary<ResourceKey, RegistryView> Registries => observed.ViewsOf<RegistryView>();
    }
}
