using Mono.Cecil;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>Reads the compiled assemblies of the product.</summary>
internal static class ProductModules
{
    /// <param name="inspect">Gets the top-level types, which it must not use after it has returned.</param>
    public static T Read<T>(Func<IEnumerable<TypeDefinition>, T> inspect)
    {
        var modules = Directory
            .GetFiles(AppContext.BaseDirectory, "*.dll")
            .Where(path => Path.GetFileName(path).StartsWith("GitOpsKafka", StringComparison.OrdinalIgnoreCase))
            .Where(path => !Path.GetFileName(path).Contains(".Test", StringComparison.Ordinal))
            .Select(ModuleDefinition.ReadModule)
            .ToList();
        var result = inspect(modules.SelectMany(module => module.Types));
        modules.ForEach(module => module.Dispose());
        return result;
    }
}
