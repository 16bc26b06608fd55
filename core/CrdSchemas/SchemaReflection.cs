using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Reflection;
using System.Text.Json.Serialization.Metadata;

namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>
/// Builds schemas from C# types. The fields and their names come from the serializer options in
/// <see cref="ResourceJson"/>, which also deserialize the value, so a manifest that matches the schema can always be
/// deserialized.
/// </summary>
internal static class SchemaReflection
{
    /// <summary>The maximum length that <see cref="Quantity.TryParse"/> accepts.</summary>
    private const int MaxQuantityLength = 64;

    /// <exception cref="NotSupportedException">
    /// The type of a property has no schema node, or a type contains itself.
    /// </exception>
    public static SchemaNode Of(Type type) => BuildNode(type, null, []);

    public static string Description(MemberInfo member) =>
        member.GetCustomAttribute<DescriptionAttribute>()?.Description ?? "";

    private static SchemaNode BuildNode(Type declared, PropertyInfo? property, ImmutableStack<Type> parents)
    {
        var type = Nullable.GetUnderlyingType(declared) ?? declared;
        return type switch
        {
            _ when type == typeof(string) => BuildText(property),
            _ when type == typeof(int) => new SchemaNode.Integer(32, Range(property)),
            _ when type == typeof(long) => new SchemaNode.Integer(64, Range(property)),
            _ when type == typeof(double) || type == typeof(decimal) => new SchemaNode.Number(Range(property)),
            _ when type == typeof(bool) => new SchemaNode.Boolean(),
            _ when type == typeof(Quantity) => new SchemaNode.Quantity((int?)Length(property).Max ?? MaxQuantityLength),
            _ when type == typeof(ConfigValue) => new SchemaNode.Setting(),
            _ when type == typeof(FreeFormObject) || type == typeof(JsonElement) => new SchemaNode.FreeForm(),
            _ when type == typeof(DateTimeOffset) => new SchemaNode.Time(),
            { IsEnum: true } => new SchemaNode.Text(EnumNames(type, property), null, Bounds.None),
            _ when TypeArgument(type, typeof(IReadOnlyDictionary<,>), 1) is { } value => new SchemaNode.Map(
                BuildNode(value, null, parents),
                Length(property)
            ),
            _ when ItemType(type) is { } item => new SchemaNode.List(
                BuildNode(item, null, parents),
                KeyOf(item),
                Length(property)
            ),
            { IsClass: true, Namespace: not "System" } => BuildObject(type, parents),
            _ => throw new NotSupportedException(
                $"The type {type} of {property?.DeclaringType}.{property?.Name} has no schema."
            ),
        };
    }

    private static SchemaNode.Object BuildObject(Type type, ImmutableStack<Type> parents)
    {
        if (parents.Contains(type))
            throw new NotSupportedException($"{type} contains itself, which a structural schema cannot express.");
        var ancestors = parents.Push(type);
        return new SchemaNode.Object([.. Fields(type).Select(field => BuildProperty(field, ancestors))]);
    }

    /// <summary>
    /// Returns the fields that are deserialized from JSON. Computed properties are excluded, because they have no
    /// setter.
    /// </summary>
    private static IEnumerable<JsonPropertyInfo> Fields(Type type) =>
        ResourceJson
            .Options.GetTypeInfo(type)
            .Properties.Where(field =>
                field is { Set: not null, AttributeProvider: PropertyInfo }
                && field.PropertyType != typeof(ResourceMetadata)
            );

    private static SchemaProperty BuildProperty(JsonPropertyInfo field, ImmutableStack<Type> parents)
    {
        var property = (PropertyInfo)field.AttributeProvider!;
        var node = BuildNode(field.PropertyType, property, parents);
        var isRequired = field.IsRequired || property.IsDefined(typeof(RequiredAttribute));
        var defaultValue = Default(property) ?? (isRequired || IsNullable(property) ? null : EmptyDefault(node));
        return new SchemaProperty(
            field.Name,
            node,
            isRequired && defaultValue is null,
            defaultValue,
            Describe(property, field.PropertyType)
        );
    }

    private static string Describe(PropertyInfo property, Type type) =>
        Description(property) is { Length: > 0 } description ? description : Description(type);

    private static JsonElement? Default(PropertyInfo property) =>
        property.GetCustomAttribute<DefaultValueAttribute>() is { Value: { } value }
            ? JsonSerializer.SerializeToElement(value, value.GetType(), ResourceJson.Options)
            : null;

    /// <summary>
    /// A non-nullable object whose fields have defaults gets the default <c>{}</c>, because the API server sets the
    /// default of a field only if its parent exists.
    /// </summary>
    private static JsonElement? EmptyDefault(SchemaNode node) =>
        node is SchemaNode.Object { Properties: var fields }
        && fields.Any(field => field.Default is not null)
        && !fields.Any(field => field.IsRequired)
            ? JsonElement.Parse("{}"u8)
            : null;

    private static bool IsNullable(PropertyInfo property) =>
        new NullabilityInfoContext().Create(property).WriteState == NullabilityState.Nullable;

    private static SchemaNode.Text BuildText(PropertyInfo? property)
    {
        var allowed = property?.GetCustomAttribute<AllowedValuesAttribute>()?.Values.OfType<string>().ToImmutableArray()
            ?? [];
        var pattern = property?.GetCustomAttribute<RegularExpressionAttribute>();
        return new SchemaNode.Text(
            allowed,
            pattern is null ? null : new TextPattern(pattern.Pattern, pattern.ErrorMessage),
            Length(property)
        );
    }

    private static Bounds Range(PropertyInfo? property) =>
        property?.GetCustomAttribute<RangeAttribute>() is { } range
            ? new Bounds(Convert.ToDecimal(range.Minimum), Convert.ToDecimal(range.Maximum))
            : Bounds.None;

    private static Bounds Length(PropertyInfo? property) =>
        new(
            property?.GetCustomAttribute<MinLengthAttribute>()?.Length,
            property?.GetCustomAttribute<MaxLengthAttribute>()?.Length
        );

    private static ImmutableArray<string> EnumNames(Type type, PropertyInfo? property) =>
        [
            .. Enum.GetValuesAsUnderlyingType(type)
                .Cast<object>()
                .Select(value => Enum.ToObject(type, value))
                .Except(property?.GetCustomAttribute<DeniedValuesAttribute>()?.Values ?? [])
                .Select(value => JsonSerializer.SerializeToElement(value, type, ResourceJson.Options).GetString()!),
        ];

    private static string? KeyOf(Type item) =>
        item == typeof(string) || !item.IsClass
            ? null
            : Fields(item)
                .SingleOrDefault(field => field.AttributeProvider!.IsDefined(typeof(ListKeyAttribute), false))
                ?.Name;

    private static Type? ItemType(Type list) =>
        TypeArgument(list, typeof(IReadOnlyList<>), 0) ?? TypeArgument(list, typeof(ImmutableSortedSet<>), 0);

    private static Type? TypeArgument(Type type, Type generic, int index) =>
        type.IsGenericType && type.GetGenericTypeDefinition() == generic ? type.GetGenericArguments()[index] : null;
}
