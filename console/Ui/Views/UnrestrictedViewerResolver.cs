using GitOpsKafka.Queries.Access;
using Microsoft.AspNetCore.Http;

namespace GitOpsKafka.Ui.Views;

/// <summary>Lets every request read everything. Only a host that listens on loopback may use it.</summary>
public sealed class UnrestrictedViewerResolver : IViewerResolver
{
    public ValueTask<Viewer?> ResolveAsync(HttpContext context) => ValueTask.FromResult<Viewer?>(Viewer.Unrestricted);
}
