"""Derive response models from msgspec structs, so that their fields are declared only once."""

from __future__ import annotations

from typing import Any, get_type_hints

import msgspec
from pydantic import BaseModel, create_model


def fields_of(struct: type[msgspec.Struct], *exclude: str) -> Any:
    """Return a Pydantic base model with the struct's fields, except the excluded ones."""
    hints = get_type_hints(struct)
    fields: dict[str, Any] = {
        name: (hints[name], ...) for name in struct.__struct_fields__ if name not in exclude
    }
    return create_model(struct.__name__, __base__=BaseModel, **fields)


def model_of(struct: type[msgspec.Struct], prefix: str = "Report", **overrides: Any) -> Any:
    """Return a model with the fields of one of the report's types, and of the structs in them."""
    types: dict[str, Any] = {
        field.name: model_of(field.type, prefix) if hasattr(field.type, "__struct_fields__") else field.type
        for field in msgspec.structs.fields(struct)
    }
    required: dict[str, Any] = {name: (kind, ...) for name, kind in (types | overrides).items()}
    return create_model(f"{prefix}{struct.__name__}", __doc__=struct.__doc__, **required)
