using GitOpsKafka.Queries.Access;

namespace GitOpsKafka.Tests.Support;

/// <summary>Creates viewers with common grants.</summary>
internal static class ViewerExtensions
{
    extension(Viewer)
    {
        /// <summary>Creates a viewer who may read every kind in the given namespaces.</summary>
        public static Viewer OfNamespaces(params IEnumerable<string> namespaces) =>
            new(namespaces.SelectMany(name => ResourceKinds.All.Select(kind => new ReadGrant(kind.Name, name))));
    }
}
